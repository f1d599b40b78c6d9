/** A server's turn: the draft of its state and its effects in order, with the names of its protocol's notes and timers. */
import { Turn, type Env, type Fact, type NodeId, type Step, type Params } from '#model/protocol.ts';

/** `N`: the terms of each note by its name; `T`: the timers; `C`: the terms of each claim. */
export class NamedTurn<
  S extends { readonly env: Env },
  M,
  D,
  N extends { readonly [K in keyof N]: Params },
  T extends string,
  C extends { readonly [K in keyof C]: Params } = never,
> extends Turn<S, M, D> {
  override note<K extends keyof N & string>(note: K, params: N[K]): void {
    super.note(note, params);
  }

  /** Says to properties and views, never to servers, what is true from here on. */
  claim<K extends keyof C & string>(claim: K, params: C[K]): void {
    this.fact({ type: 'claims', claim, with: params });
  }

  /** To each of these but the server itself. */
  sendAll(nodes: readonly NodeId[], message: M): void {
    for (const id of nodes) if (id !== this.state.env.self) this.send(id, message);
  }

  /** After exactly `min` by default. */
  override setTimer(timer: T, min: number, max: number = min): void {
    super.setTimer(timer, min, max);
  }

  override cancelTimer(timer: T): void {
    super.cancelTimer(timer);
  }
}

/** The turn of a server that writes before it speaks: what it says and claims is on its disk first. */
export abstract class WriteAheadTurn<
  S extends { readonly env: Env },
  M,
  D,
  N extends { readonly [K in keyof N]: Params },
  T extends string,
  C extends { readonly [K in keyof C]: Params } = never,
> extends NamedTurn<S, M, D, N, T, C> {
  /** Forces to disk what is not there yet. */
  abstract syncToDisk(): void;

  /** False for what leans on nothing that is not written yet. */
  protected needsSync(_message: M): boolean {
    return true;
  }

  override send(to: NodeId, message: M): void {
    if (this.needsSync(message)) this.syncToDisk();
    super.send(to, message);
  }

  override fact(fact: Fact): void {
    this.syncToDisk();
    super.fact(fact);
  }

  override end(): Step<S, M, D> {
    this.syncToDisk();
    return super.end();
  }
}
