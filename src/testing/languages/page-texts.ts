/** Collects all text that a page shows: text nodes, accessible names, tooltips and text drawn on canvases. */
import { joinPhrases } from '#base/prose.ts';
import { SeenTexts } from './seen-texts.ts';

const ATTRIBUTES = ['alt', 'aria-description', 'aria-label', 'aria-valuetext', 'placeholder', 'title'];

export class PageTexts extends SeenTexts {
  private readonly observer = new MutationObserver((changes) => this.changed(changes));

  constructor() {
    super();
    this.observer.observe(document.body, {
      attributeFilter: ATTRIBUTES,
      characterData: true,
      childList: true,
      subtree: true,
    });
    const { prototype } = CanvasRenderingContext2D;
    const fillText = Reflect.get(prototype, 'fillText');
    const see = (text: string): void => this.see(text, 'canvas');
    prototype.fillText = function (this: CanvasRenderingContext2D, ...params: Parameters<typeof fillText>) {
      see(params[0]);
      fillText.apply(this, params);
    };
  }

  /** Reads the text of an SVG image, which is not in the DOM. Its link is skipped, because it is split across lines. */
  seePicture({ src }: HTMLImageElement): void {
    const svg = new DOMParser().parseFromString(decodeURIComponent(src.slice(src.indexOf(',') + 1)), 'image/svg+xml');
    for (const { textContent } of svg.querySelectorAll('text:not(a *), title')) this.see(textContent, 'line');
  }

  override untranslated(): readonly string[] {
    this.changed(this.observer.takeRecords());
    return super.untranslated();
  }

  private changed(changes: readonly MutationRecord[]): void {
    for (const { type, target, addedNodes } of changes)
      for (const node of type === 'childList' ? addedNodes : [target]) this.seeNode(node);
  }

  private seeNode(node: Node): void {
    if (node instanceof Text) return this.seeText(node);
    if (!(node instanceof Element)) return;
    for (const element of [node, ...node.querySelectorAll('*:not([data-manual] *)')])
      for (const name of ATTRIBUTES)
        if (element.hasAttribute(name))
          this.see(
            name === 'aria-label' ? nameAfterVisibleText(element) : element.getAttribute(name)!,
            element.matches('textarea') && name === 'placeholder' && element.matches('[wrap=off]') ? 'textarea' : name,
          );
    const texts = document.createTreeWalker(node, NodeFilter.SHOW_TEXT);
    while (texts.nextNode() !== null) this.seeText(texts.currentNode as Text);
  }

  /**
   * A sentence may be split by inline elements, so its whole parent is read. A truncated sentence is read on its own.
   */
  private seeText(text: Text): void {
    const parent = text.parentElement;
    // The manual is not translated.
    if (parent === null || parent.closest('script, style, [data-manual]') !== null) return;
    const parents = [
      isInsideMarks(text) || isInsideMarks(parent) ? null : text,
      parent,
      parent.parentElement,
      parent.parentElement?.parentElement,
    ];
    const whole = parents.find((node) => node != null && isWhole(node.textContent!)) ?? text;
    this.see(whole.textContent!, (parent.closest('code, pre') ?? parent).tagName.toLowerCase());
  }
}

/** The name of a cell or an SVG control begins with its visible text, which is checked where it is shown. */
function nameAfterVisibleText(element: Element): string {
  const name = element.getAttribute('aria-label')!;
  const drawn = joinPhrases(
    Array.from(element.querySelectorAll('text'), ({ textContent }) => textContent).filter(Boolean),
  );
  if (drawn !== '' && name.startsWith(drawn)) return name.slice(drawn.length);
  const [first, ...rest] = name.split('; ');
  return first!.replaceAll(' ', '') === element.textContent.replaceAll(' ', '') ? rest.join('; ') : name;
}

function isWhole(text: string): boolean {
  return text.split('⟦').length === text.split('⟧').length;
}

/** True if an earlier sibling opened a mark that is still open, as for the text between two glossary terms. */
function isInsideMarks(part: Node): boolean {
  let before = '';
  for (let node = part.previousSibling; node !== null; node = node.previousSibling) before += node.textContent;
  return !isWhole(before);
}
