interface Choice<Value extends string> {
  readonly label: string;
  readonly options: { readonly [value in Value]: string };
}

export interface PictureStrings {
  readonly title: string;
  readonly text: string;
  readonly preview: string;
  readonly parts: Choice<'both' | 'stage' | 'timeline'>;
  readonly format: Choice<'png' | 'svg' | 'gif'>;
  readonly theme: Choice<'light' | 'dark'>;
  readonly from: string;
  readonly to: string;
  readonly seconds: string;
  readonly markers: string;
  wrongRange(end: number): string;
  wrongSeconds(least: number, most: number): string;
  readonly caption: string;
  readonly linked: string;
  readonly linkTooLong: string;
  readonly save: string;
  readonly cancel: string;
  readonly working: string;
  readonly cancelled: string;
  saved(name: string, size: string): string;
  failed(why: string): string;
}
