/**
 * Plays a scenario in a golden test and prints the explanations along the way. The commands are `lesson ID`, `until
 * TIME [quietly]`, `laws`, `why`, and any that a plugin adds.
 */
import { checkMoment, initialCheckState, type CheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { parseMillis, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import type { Answer } from '#testing/vitest/datadriven.ts';
import { presetOf } from './scenario-run.ts';

/** `quiet` lists routine notes to omit. `shows` adds commands. */
export interface PlayerOptions {
  readonly quiet: readonly string[];
  readonly shows: { readonly [verb: string]: (moment: Moment, observed: unknown) => string };
}

/** Returns the interpreter for the lines of a golden file. */
export function scenarioPlayer(plugin: ProtocolPlugin, options: PlayerOptions): Answer {
  const it = new LessonPlayer(plugin, options);
  return (line) => it.answer(line);
}

class LessonPlayer {
  private readonly plugin: ProtocolPlugin;
  private readonly options: PlayerOptions;
  private moments: Iterator<Moment> = [][Symbol.iterator]();
  private next: Moment | null = null;
  private last: Moment | null = null;
  private checkState: CheckState | null = null;
  private card = '';
  private off: Scenario['off'] = [];

  constructor(plugin: ProtocolPlugin, options: PlayerOptions) {
    this.plugin = plugin;
    this.options = options;
  }

  answer(command: string): string {
    const [verb = '', argument = '', quietly] = command.split(' ');
    const {
      strings: { en },
    } = this.plugin;
    switch (verb) {
      case 'lesson':
        return this.begin(argument);
      case 'until':
        return this.until(parseMillis(argument)).slice(0, quietly === undefined ? undefined : 0);
      case 'laws':
        return (
          (this.checkState?.violated ?? [])
            .map(({ property, params }) => `${property}: ${en.properties[property]!.violation(params)}`)
            .join('\n') || 'all laws hold'
        );
      case 'why':
        return this.card;
      default: {
        const show = this.options.shows[verb];
        if (show === undefined)
          throw new TextError(
            sentence(
              () => `'${verb}' is not lesson, until, laws, why, ${Object.keys(this.options.shows).join(' or ')}`,
            ),
          );
        return show(this.last!, this.checkState!.observed);
      }
    }
  }

  private begin(name: string): string {
    const { protocol, strings } = this.plugin;
    const { id, scenario } = presetOf(this.plugin, name);
    this.moments = play(protocol, scenario, clockScheduler(scenario), 100_000);
    this.next = this.moments.next().value as Moment;
    this.last = null;
    this.off = scenario.off;
    this.checkState = initialCheckState(this.plugin, scenario);
    return strings[FIXED_LANGUAGE].scenarios[id]!.title;
  }

  private until(time: number): string {
    const lines: string[] = [];
    while (this.next !== null && this.next.world.now <= time) {
      lines.push(...this.see(this.next));
      const { done, value } = this.moments.next();
      this.next = done === true ? null : value;
    }
    return lines.join('\n');
  }

  private see(moment: Moment): readonly string[] {
    const { notes: about, strings } = this.plugin;
    const before = this.checkState!;
    const { violated } =
      this.last === null ? before : (this.checkState = checkMoment(this.plugin, before, moment, this.last.world));
    this.last = moment;
    const {
      choice,
      node,
      effects,
      world: { now },
    } = moment;
    const done = choice !== null && isDeed(choice, now) ? [`${now}ms > ${print(choice)}`] : [];
    const notes = effects.flatMap((effect) => {
      if (effect.type !== 'note' || this.options.quiet.includes(effect.note)) return [];
      const { title, text, then } = strings[FIXED_LANGUAGE].notes[effect.note]!(effect.with, node!, this.off);
      this.card = `${title}: ${text}${then === undefined ? '' : ` ${then}`} [${about[effect.note]!.source}]`;
      return [`${now}ms ${title}`];
    });
    return [
      ...done,
      ...notes,
      ...violated.slice(before.violated.length).map(({ property }) => `${now}ms !! ${property}`),
    ];
  }
}

/** Whether a choice is a deliberate action rather than a normal delivery or timer. */
function isDeed(choice: Choice, now: number): boolean {
  if (choice.type === 'restart') return now > 0;
  return (choice.type !== 'deliver' && choice.type !== 'fire') || 'cut' in choice;
}
