/** What a command does, and what each of its options does, by the option's name. */
export interface About<Option extends string> {
  readonly about: string;
  readonly options: { readonly [option in Option]: string };
}
