/**
 * Runs a user's file in QuickJS, a JavaScript interpreter that is compiled to WebAssembly. The file is given no host
 * functions, so all that it can do is return text. Each sandbox has its own WebAssembly instance and memory, which the
 * garbage collector frees together.
 */
import variant from '@jitl/quickjs-wasmfile-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
} from 'quickjs-emscripten-core';
import { CodeError } from '#model/own-name.ts';
import type { Guest } from '#model/own-tests.ts';
import { fileScript, guestScript } from './guest-script.ts';
import { MEGABYTE, OPERATIONS_PER_POLL, SANDBOX_LIMITS as LIMITS } from './limits.ts';
import { SandboxError } from './sandbox-error.ts';
import { mistakes } from './strings/mistakes.ts';

const PAGE_BYTES = 65_536;

export interface SandboxOptions {
  /** Evaluates the file only once, so that its top-level variables keep their values. */
  readonly keepsVariables?: boolean;
  /** Called before the user's file is parsed, and before each call into it. */
  readonly onCall?: () => void;
}

export interface Sandbox {
  readonly guest: Guest;
  /** False once the interpreter itself has failed. Every further call then throws. */
  isUsable(): boolean;
}

/** Rejects with a CodeError if the file is empty, too large or not valid TypeScript. */
export async function openSandbox(source: string, { keepsVariables, onCall }: SandboxOptions = {}): Promise<Sandbox> {
  if (source.trim() === '') throw new SandboxError(['empty']);
  if (source.length > LIMITS.sourceChars) throw new SandboxError(['tooLarge', LIMITS.sourceChars / 1_000]);
  const interpreter = new Interpreter(await createContext());
  const { vm } = interpreter;
  const start = vm.unwrapResult(vm.evalCode(guestScript(), 'prelude.js', { strict: true }));
  onCall?.();
  const script = fileScript(source);
  const file = interpreter.run(() => vm.evalCode(script, 'protocol.ts', { strict: true }));
  const entry = interpreter.run(() => vm.callFunction(start, vm.undefined, file, keepsVariables ? vm.true : vm.false));
  return {
    guest(...texts) {
      onCall?.();
      return interpreter.call(entry, texts);
    },
    isUsable: () => !interpreter.hasFailed,
  };
}

async function createContext(): Promise<QuickJSContext> {
  const wasmMemory = new WebAssembly.Memory({
    initial: (16 * MEGABYTE) / PAGE_BYTES,
    maximum: LIMITS.memoryBytes / PAGE_BYTES,
  });
  const runtime = (await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory }))).newRuntime();
  runtime.setMaxStackSize(LIMITS.stackBytes);
  return runtime.newContext();
}

/** Applies the limits to each piece of code that runs, and turns its exceptions into CodeErrors. */
class Interpreter {
  readonly vm: QuickJSContext;
  hasFailed = false;
  private polls = 0;
  private deadline = Infinity;

  constructor(vm: QuickJSContext) {
    this.vm = vm;
    vm.runtime.setInterruptHandler(
      () => ++this.polls * OPERATIONS_PER_POLL > LIMITS.operations || performance.now() > this.deadline,
    );
  }

  run(action: () => ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    let thrown: unknown;
    try {
      this.resetLimits();
      const result = action();
      if (result.error === undefined) return result.value;
      // Reading the exception can run the user's getters.
      this.resetLimits();
      thrown = result.error.consume((error) => this.vm.dump(error));
    } catch {
      // This error unwound through the interpreter instead of coming from it, so its memory can no longer be trusted.
      this.hasFailed = true;
      throw new CodeError(mistakes.sandboxStopped);
    }
    throw codeErrorOf(thrown);
  }

  call(entry: QuickJSHandle, texts: readonly string[]): string {
    if (this.hasFailed) throw new CodeError(mistakes.sandboxStopped);
    const { vm } = this;
    const handles = texts.map((text) => vm.newString(text));
    try {
      const answer = this.run(() => vm.callFunction(entry, vm.undefined, handles)).consume((text) =>
        vm.getString(text),
      );
      if (answer.length > LIMITS.answerChars) throw new CodeError(mistakes.answerTooLarge);
      return answer;
    } finally {
      if (!this.hasFailed) for (const handle of handles) handle.dispose();
    }
  }

  private resetLimits(): void {
    this.polls = 0;
    this.deadline = performance.now() + LIMITS.callMs;
  }
}

const OUT_OF_MEMORY = mistakes.outOfMemory(LIMITS.memoryBytes / MEGABYTE);

/** Explanations for QuickJS's own messages. */
const EXPLANATIONS = new Map([
  ['interrupted', mistakes.tooLong],
  ['stack overflow', mistakes.tooDeep],
  ['out of memory', OUT_OF_MEMORY],
  ['string too long', OUT_OF_MEMORY],
  ['circular reference', mistakes.circular],
  ["'state' is read-only", mistakes.stateReplaced],
  ['object is not extensible', mistakes.frozen('object is not extensible')],
]);

function codeErrorOf(thrown: unknown): CodeError {
  // QuickJS throws null if there is not even enough memory for an error.
  if (thrown === null) return new CodeError(OUT_OF_MEMORY);
  const { name, message = thrown, stack } = Object(thrown) as { readonly [key: string]: unknown };
  const text = (typeof message === 'string' ? message : String(JSON.stringify(message))).slice(0, 500);
  const line = typeof stack === 'string' ? /protocol\.ts:(\d+)/.exec(stack)?.[1] : undefined;
  const number = line === undefined ? null : Number(line);
  if (name === 'SyntaxError' && !EXPLANATIONS.has(text)) return new SandboxError(['syntax', text], number);
  return new CodeError((EXPLANATIONS.get(text) ?? text).replaceAll(/\s+/g, ' '), number);
}
