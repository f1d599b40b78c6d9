/**
 * Records the README's animation: Raft under traffic, while a user cuts off its leader, writes to it and heals the
 * network. The page's clock advances only between screenshots, so the recording does not depend on how long they take.
 */
import { encode } from 'modern-gif';
import type { Page } from 'playwright';
import { SITE } from '#bench/site.ts';

const SIZE = { width: 1_100, height: 620 };
const FRAME_MS = 120;
const MOST_FRAMES = 400;
const LOOP_FRAMES = 10;

/** Node has no PNG decoder, so the browser decodes its own screenshot. */
async function pixelsOf(page: Page): Promise<Uint8ClampedArray<ArrayBuffer>> {
  const png = (await page.screenshot({ animations: 'disabled' })).toString('base64');
  const text = await page.evaluate(async (encoded) => {
    const bytes = Uint8Array.from(atob(encoded), (letter) => letter.codePointAt(0)!);
    const image = await createImageBitmap(new Blob([bytes]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    const reader = new FileReader();
    reader.readAsDataURL(new Blob([context.getImageData(0, 0, image.width, image.height).data]));
    await new Promise((resolve) => reader.addEventListener('load', resolve));
    return reader.result as string;
  }, png);
  return new Uint8ClampedArray(Buffer.from(text.slice(text.indexOf(',') + 1), 'base64'));
}

class Recording {
  readonly frames: { readonly data: Uint8ClampedArray<ArrayBuffer>; readonly delay: number }[] = [];
  private readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async addFrames(count: number): Promise<void> {
    for (let added = 0; added < count; added++) {
      await this.page.clock.runFor(FRAME_MS);
      this.frames.push({ data: await pixelsOf(this.page), delay: FRAME_MS });
    }
  }

  async addUntil(narration: RegExp): Promise<void> {
    while (!narration.test(await this.page.locator('[data-part=round]').innerText())) {
      if (this.frames.length > MOST_FRAMES) throw new Error(`no round matches ${narration}`);
      await this.addFrames(1);
    }
  }

  async drawLoopAround(node: string): Promise<void> {
    const { mouse } = this.page;
    const server = this.page.locator(`[data-key="node ${node}"]`);
    const { x, y, width } = (await server.locator('circle').first().boundingBox())!;
    const pointsPerFrame = 3;
    for (let point = 0; point <= LOOP_FRAMES * pointsPerFrame; point++) {
      const angle = (2 * Math.PI * point) / (LOOP_FRAMES * pointsPerFrame);
      await mouse.move(x + width * (0.5 - 0.9 * Math.cos(angle)), y + width * (0.5 - 0.9 * Math.sin(angle)));
      if (point === 0) await mouse.down();
      else if (point % pointsPerFrame === 0) await this.addFrames(1);
    }
    await mouse.up();
  }
}

/** Returns a GIF. */
export async function recordLiveCluster(page: Page): Promise<Buffer> {
  const press = (name: string | RegExp): Promise<void> =>
    page.getByRole('button', { name, exact: true }).last().click();
  await page.setViewportSize(SIZE);
  await page.clock.install();
  await page.addInitScript(() => localStorage.removeItem('consensus-lab.preferences'));
  await page.goto(`${SITE}#/raft/election-and-write`);
  await page.locator('html[data-workers]:not([data-loading]) [data-part=round]').waitFor();
  await page.evaluate(() => window.lab.screen.queue(() => window.lab.run.reach(1_000)));
  await press('Speed: 1×');
  await page.getByRole('menuitemradio', { name: '2×' }).click();
  await press('Traffic');
  await page.getByText('Writes so far').first().waitFor();
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1_000);

  const recording = new Recording(page);
  await recording.addFrames(25);
  await recording.drawLoopAround('n3');
  await recording.addFrames(3);
  await press(/^n3,/);
  await recording.addFrames(6);
  await press(/^Write /);
  await recording.addUntil(/becomes the leader/);
  await recording.addFrames(60);
  await press('Heal');
  await recording.addFrames(100);
  return Buffer.from(await encode({ ...SIZE, frames: recording.frames }));
}
