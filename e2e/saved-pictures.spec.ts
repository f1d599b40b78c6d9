/** Pictures and worksheets, read back as another program would read them. */
import type { Page } from '@playwright/test';
import jsQR from 'jsqr';
import { CHINESE } from '#translations/zh-Hans/zh-text.ts';
import { findings } from './axe.ts';
import { expect, linkTo, test } from './lab.ts';
import { saved } from './picture-dialog.ts';
import { skipUnlessSampled } from './sampled.ts';
import { hasChineseFont, NO_CHINESE_FONT } from './text-problems.ts';

const CAPTION = '</text><b>n1 & "n2"</b> 领导者';

const PUBLIC_ADDRESS = 'https://lab.example/';

/** Gives the page a public address, without which there are no QR codes. */
function publish(page: Page): Promise<void> {
  return page.evaluate(
    (content) => document.head.append(Object.assign(document.createElement('meta'), { name: 'public-url', content })),
    PUBLIC_ADDRESS,
  );
}

/** Decodes the QR code in the lower right corner of an image. */
async function scanned(page: Page, url: string): Promise<string | undefined> {
  const size = 400;
  const pixels = await page.evaluate(
    async ([src, side]) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const ctx = new OffscreenCanvas(side, side).getContext('2d')!;
      ctx.drawImage(image, side - image.width, side - image.height);
      return ctx.getImageData(0, 0, side, side).data.join();
    },
    [url, size] as const,
  );
  return jsQR(Uint8ClampedArray.from(pixels.split(','), Number), size, size)?.data;
}

test('by keyboard: SVG, PNG and GIF show the run, its caption and its link', async ({ lab, page }) => {
  await lab.openRun({ plan: '200ms partition n1,n2 | n3,n4,n5', length: 70 });
  const nodes = (await lab.stage()).filter((name) => /^n\d, /.test(name));
  await publish(page);
  await lab.command('Save a picture');
  const dialog = page.getByRole('dialog', { name: 'Save a picture' });
  await expect(dialog.getByRole('img', { name: 'Preview' })).toBeVisible();
  await expect(dialog.getByLabel('Content')).toBeFocused();
  expect(await findings(lab, '[role=dialog]')).toEqual([]);
  const save = () => dialog.getByRole('button', { name: 'Save' }).press('Enter');

  await dialog.getByLabel('Content').press('End');
  await dialog.getByLabel('From (ms)').fill('99999');
  await expect(dialog.getByRole('alert')).toContainText('The run so far goes from 0 to');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  await dialog.getByLabel('From (ms)').fill('150');
  await dialog.getByLabel('Caption').fill(`${CAPTION}\u0001`);
  const png = await saved(page, save);
  await dialog.getByLabel('Format').press('ArrowDown');
  const svg = String(await saved(page, save));
  expect(svg).not.toMatch(/var\(|class=|foreignObject|oklab|<b>/);
  const { texts, link } = await page.evaluate((source) => {
    const file = new DOMParser().parseFromString(source, 'image/svg+xml');
    return {
      texts: [...file.querySelectorAll('text, title')].map(({ textContent }) => textContent),
      link: file.querySelector('a')!.getAttribute('href'),
    };
  }, svg);
  expect(texts).toEqual(expect.arrayContaining([`${CAPTION}\ufffd`, '200 ms']));
  // A name begins with what is drawn, which depends on the stage's size.
  const phrasesOf = (name: string): readonly string[] => name.split(', ').toSorted();
  expect(texts.map(phrasesOf)).toEqual(expect.arrayContaining(nodes.map(phrasesOf)));
  expect(texts.join('\n')).toContain('Filled entries are committed.');
  expect(texts).toEqual(expect.arrayContaining(['committed', 'cannot be lost', 'not committed yet', 'lost']));
  expect(texts.join('\n')).not.toContain('#s=');
  expect(texts).toEqual(expect.arrayContaining(['2 of 5 · no majority', '3 of 5 · a majority']));
  expect(link).toMatch(/\/#s=.*&t=70&open=[\w.-]+$/);
  expect(await scanned(page, `data:image/png;base64,${png.toString('base64')}`)).toBe(link);

  await dialog.getByLabel('Format').press('ArrowDown');
  await dialog.getByLabel('Duration').fill('30');
  await save();
  await expect(dialog.getByRole('progressbar')).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toHaveText('Cancelled. Nothing was saved.');
  await dialog.getByLabel('Content').press('Home');
  await dialog.getByLabel('Duration').fill('1');
  const gif = await saved(page, save);
  const frames = await page.evaluate(async (base64) => {
    const data = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const decoder = new ImageDecoder({ data, type: 'image/gif' });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const canvas = document.createElement('canvas');
    const different = new Set<string>();
    for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack!.frameCount; frameIndex++) {
      const { image } = await decoder.decode({ frameIndex });
      Object.assign(canvas, { width: 960, height: 400 });
      canvas.getContext('2d', { willReadFrequently: true })!.drawImage(image, 0, -44); // Crops to the nodes and their timers.
      image.close();
      different.add(canvas.toDataURL());
    }
    return different.size;
  }, gif.toString('base64'));
  expect(frames).toBe(18);
  await lab.rests(70);
});

test('a Chinese picture names its language, and wraps a caption without spaces to fit', async ({ lab, page }) => {
  skipUnlessSampled();
  test.skip(!(await hasChineseFont(page)), NO_CHINESE_FONT);
  const caption = '少数派联系不上多数节点，所以无法提交任何日志条目。'.repeat(5);
  await lab.prefer({ language: CHINESE });
  await lab.open(await linkTo({ plan: '200ms partition n1,n2 | n3,n4,n5', length: 70 }));
  await lab.rests(70);
  await publish(page);
  await page.getByRole('button', { name: '菜单', exact: true }).click();
  await page.getByRole('menuitem', { name: /^分享/ }).click();
  await page.getByText('文件、图片、嵌入与导出').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^保存图片/ })
    .click();
  const dialog = page.getByRole('dialog', { name: '保存图片' });
  await dialog.getByLabel('说明文字').fill(caption);
  await dialog.getByLabel('格式').selectOption('svg');
  await dialog.getByLabel('内容').selectOption('both');
  const svg = await saved(page, () => dialog.getByRole('button', { name: '保存', exact: true }).click());

  const viewer = await page.context().newPage();
  await viewer.goto(`data:image/svg+xml;base64,${svg.toString('base64')}`);
  const { language, lines, outside } = await viewer.evaluate(async () => {
    await document.fonts.ready;
    const picture = document.documentElement;
    const link = picture.querySelector('a')!;
    const captionLines = [...link.parentElement!.querySelectorAll(':scope > text')];
    const { left, right } = picture.getBoundingClientRect();
    const qrCodeLeft = link.nextElementSibling!.getBoundingClientRect().left;
    return {
      language: picture.getAttribute('xml:lang'),
      lines: captionLines.map(({ textContent }) => textContent),
      outside: [...picture.querySelectorAll('text')]
        .filter((text) => {
          const box = text.getBoundingClientRect();
          return box.left < left || box.right > (captionLines.includes(text) ? qrCodeLeft : right);
        })
        .map(({ textContent }) => textContent),
    };
  });
  expect(language).toBe('zh-Hans');
  expect(String(svg)).toContain('实心的条目已提交');
  expect(lines.length).toBeGreaterThan(1);
  expect(lines.join('')).toBe(caption);
  expect(lines.filter((line) => /^[，。]/.test(line))).toEqual([]);
  expect(outside).toEqual([]);
});

test.describe('on a phone, with reduced motion', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, contextOptions: { reducedMotion: 'reduce' } });

  test('a worksheet prints its question and answer on separate pages, and can be saved as Markdown', async ({
    lab,
    page,
  }) => {
    skipUnlessSampled();
    await lab.open('#/learn/teachers');
    await page.getByRole('button', { name: 'Worksheet' }).tap();
    const sheet = page.getByRole('dialog', { name: 'Worksheet' });
    await expect(sheet.getByText('Try it in Consensus Lab:')).toBeVisible();
    await expect(sheet.getByRole('img', { name: 'QR code' })).toHaveCount(0);
    await publish(page);
    await sheet.getByRole('combobox', { name: 'Lessons' }).selectOption('figure-7');
    const question = sheet.getByRole('article', { name: /^Lesson 8/ });
    await expect(question.getByRole('img', { name: 'The cluster' })).toBeVisible();
    await expect(question.getByRole('rowheader')).toHaveCount(7);
    expect(await findings(lab, '[role=dialog]:has(> div > article[data-picture])')).toEqual([]);

    const markdown = String(await saved(page, () => sheet.getByRole('button', { name: 'Save as Markdown' }).tap()));
    expect(markdown).toContain('# Answer · Lesson 8');
    expect(await scanned(page, /^\[picture-2\]: (.*)$/m.exec(markdown)![1]!)).toBe(`${PUBLIC_ADDRESS}#lesson=figure-7`);
    expect((await page.pdf({ format: 'Letter' })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);

    await sheet.getByRole('button', { name: 'Back' }).tap();
    await expect(sheet).toBeHidden();
    await expect(page.getByRole('button', { name: 'Worksheet' })).toBeVisible();
  });
});
