/** A width and a height in CSS pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}
