/** `attach --console`: controls a live run with commands from stdin, and prints its events to stdout. */
import { violatesAt } from '#app/run/branch.ts';
import { readText } from '#library/input.ts';
import { parseMillis, print } from '#model/text.ts';
import type { Moment, Packet } from '#model/world.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Message } from '#protocols/attached/node/state.ts';
import { BadInput, table, type Context } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { sleep } from './live/clock.ts';
import type { LiveRun } from './live/live-run.ts';
import type { Divergence } from './live/rerun.ts';
import { violationLines } from './report/verdict.ts';
import type { Session } from './session.ts';

const strings = cli.attach.console;

const INDENT = ' '.repeat(8);
/** `step reply` gives up after this many steps. */
const MOST_STEPS = 200;

export class Terminal {
  private readonly session: Session;
  private readonly context: Context;

  constructor(session: Session, context: Context) {
    this.session = session;
    this.context = context;
    this.follow(session.live);
    session.onRun = (live) => this.follow(live);
    session.onLateViolation = (seq) => violationLines(session.live.branch, seq).forEach((line) => this.write(line));
  }

  /** Executes lines until the input ends or a line is `quit`. `echo` prints each line, for input that was not typed. */
  async read(lines: AsyncIterable<string> | Iterable<string>, echo: boolean): Promise<void> {
    for await (const raw of lines) {
      const line = raw.trim();
      if (line === '' || line.startsWith('#')) continue;
      if (echo) this.write(`> ${line}`);
      if (/^(?:quit|exit)$/i.test(line)) return;
      try {
        await this.carryOut(line.replace(/^\S+/, (verb) => verb.toLowerCase()));
      } catch (error) {
        if (!(error instanceof BadInput)) throw error;
        this.write(INDENT + strings.refused(error.message));
      }
    }
  }

  private async carryOut(line: string): Promise<void> {
    const [verb, argument] = line.split(/\s+/);
    const { session } = this;
    if (verb === 'help')
      return this.context.write(table(Object.entries(strings.help).map(([name, text]) => [`  ${name}`, text])));
    if (verb === 'wire') return this.listPackets();
    if (verb === 'wait') return sleep(readText(() => parseMillis(argument)));
    if (verb === 'step' && argument !== undefined) return this.steps(argument);
    await this.command(verb === 'still' ? 'stop' : line);
    if (verb === 'rerun')
      for (const text of rerunLines(Number(argument), session.divergence)) this.write(INDENT + text);
    if (verb === 'finish') while (session.clients === 'finishing' && !session.live.isStopped) await sleep(20);
  }

  private async command(line: string): Promise<void> {
    const why = await this.session.command(line);
    if (why !== '') throw new BadInput(why);
  }

  private async steps(argument: string): Promise<void> {
    if (!/^(?:reply|\d{1,4})$/.test(argument)) throw new BadInput(strings.noCount(argument));
    const { moments } = this.session.live.branch;
    for (let left = argument === 'reply' ? MOST_STEPS : Number(argument); left > 0; left--) {
      const from = moments.length;
      await this.command('step');
      const hasReply = moments.slice(from).some(({ effects }) => effects.some(({ type }) => type === 'reply'));
      if (argument === 'reply' && hasReply) return;
    }
  }

  private listPackets(): void {
    const { packets } = this.session.live.world;
    if (packets.length === 0) this.write(INDENT + strings.noPackets);
    for (const packet of packets)
      this.write(`${INDENT}${packetText(packet)}  ${packet.held ? strings.held : strings.due(packet.due)}`);
  }

  private follow(live: LiveRun): void {
    live.listen((moment) => {
      if (this.session.rerunningTo !== null) return;
      const { seq } = moment.world;
      const violated = violatesAt(live.branch, seq, null) ? violationLines(live.branch, seq) : [];
      for (const line of [...eventLines(live, moment), ...violated]) this.write(line);
    });
  }

  private write(line: string): void {
    this.context.write(`${line}\n`);
  }
}

function packetText({ id, message }: Packet): string {
  const { body, repeats } = message as Message;
  return `${id}  ${printJson(body)}${repeats === undefined ? '' : `  ${strings.repeats(repeats)}`}`;
}

/** A message is shown when it arrives or is lost. */
function eventLines({ branch }: LiveRun, { choice, node, packet, effects, losses, world }: Moment): readonly string[] {
  const lines: string[] = [];
  const head = `#${world.seq} ${world.now}ms  `;
  const isBoot = choice?.type === 'restart' && world.nodes[choice.node]!.boots === 1;
  if (packet !== null && losses.every((loss) => loss.packet !== packet)) lines.push(head + packetText(packet));
  else if (choice !== null && packet === null && !isBoot && choice.type !== 'say' && choice.type !== 'fire')
    lines.push(head + print(choice));
  for (const loss of losses) lines.push(`${head}${packetText(loss.packet)}  ${strings.lost[loss.why]}`);
  for (const effect of effects) {
    if (effect.type === 'reply') lines.push(`${INDENT}${node}: ${effect.outcome} ${printJson(effect.result)}`);
    if (effect.type === 'note')
      lines.push(`${INDENT}${node}: ${branch.plugin.strings[LANGUAGE].notes[effect.note]!(effect.with, node!).text}`);
  }
  return lines;
}

/** Reports where a rerun stopped. */
export function rerunLines(until: number, divergence: Divergence | null): readonly string[] {
  if (divergence === null) return [strings.rerunReached(until)];
  const { seq, node, recorded, instead } = divergence;
  return strings.diverged(seq, node, recorded, instead);
}
