/**
 * Helpers for Mermaid sequence diagrams that keep names from clashing with keywords and labels from being read as
 * markup.
 */

/** Mermaid's `maxTextSize`, minus room for the truncation notice. */
export const MAX_LENGTH = 50_000 - 200;

export function sizeOf(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + line.length + 1, 0);
}

/**
 * `note`, `end` and twenty other names are Mermaid keywords, so every name gets an alias except those of the lab's own
 * protocols, such as `n1`, `lb1`, `s1a` and `monitor`.
 */
export class Participants {
  private readonly names: ReadonlyMap<string, string>;

  constructor(ids: readonly string[]) {
    this.names = new Map(
      ids.map((id, at) => [id, /^(?:[a-z]{1,2}\d+[a-z]?|monitor|cache)$/.test(id) ? id : `node${at + 1}`]),
    );
  }

  of(id: string): string | undefined {
    return this.names.get(id);
  }

  /** Returns the text that follows `participant`. */
  declared(id: string): string {
    const name = this.of(id)!;
    return name === id ? id : `${name} as ${escaped(id)}`;
  }

  /** Returns the start of a note over one participant, or over all of them. */
  over(id: string | null): string {
    const all = [...this.names.values()];
    return `Note over ${this.of(id ?? '') ?? (all.length === 1 ? all[0] : `${all[0]},${all.at(-1)}`)}`;
  }
}

/** `#` begins an entity, `;` ends a line, `<` and `&` begin markup, `%%` a comment or a setting and `$$` a formula. */
export function escaped(label: string): string {
  return label.replace(/[#;<&]|%(?=%)|\$(?=\$)/g, (character) => `#${character.charCodeAt(0)};`).replace(/\s+/g, ' ');
}
