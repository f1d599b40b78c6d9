/** Converts a picture to pixels. */
import { dataUrlOf, type Picture } from './svg.ts';

/** PNGs are drawn at this scale, which gives the width of a full-HD slide. */
export const PNG_SCALE = 2;

export async function rasterize(picture: Picture, scale: number): Promise<CanvasRenderingContext2D> {
  const image = new Image();
  image.src = dataUrlOf(picture);
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = picture.width * scale;
  canvas.height = picture.height * scale;
  const ctx = canvas.getContext('2d', { willReadFrequently: true })!;
  ctx.drawImage(image, 0, 0, canvas.width, canvas.height);
  return ctx;
}

export async function pngOf(picture: Picture): Promise<Blob> {
  const { canvas } = await rasterize(picture, PNG_SCALE);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('the browser could not create a PNG')) : resolve(blob)));
  });
}
