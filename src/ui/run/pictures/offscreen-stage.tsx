/** A hidden copy of the page's stage, which can draw any moment without moving the run on screen. */
import type { ComponentProps } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import type { Branch } from '#app/run/branch.ts';
import { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import type { Size } from '#base/geometry.ts';
import { MotionContext, useMotion } from '#ui/run/stage/motion.ts';
import { Arranged } from '#ui/run/stage/Arranged.tsx';
import { Drawing } from '#ui/run/stage/Drawing.tsx';
import { useScene, type Setting } from '#ui/run/stage/use-scene.ts';
import { LazyPart } from '#ui/shared/loading/lazy.tsx';
import { LabContext } from '#ui/shared/use-lab.ts';
import { standalone } from './standalone.ts';
import { element } from './svg.ts';

type Look = Pick<ComponentProps<typeof Drawing>, 'round' | 'isAsking' | 'showsIdleClients'>;

export class OffscreenStage {
  /** This lab never runs. It only provides the store that the stage reads. */
  private readonly lab: Lab;
  private readonly container = document.createElement('div');
  private readonly root: Root;
  private readonly size: Size;

  constructor(parent: HTMLElement, { plugin, scenario }: Branch, size: Size) {
    this.lab = new Lab(() => Promise.reject(new Error('the offscreen stage cannot start nodes')), plugin, scenario, {});
    this.size = size;
    parent.append(this.container);
    this.root = createRoot(this.container);
  }

  async draw(state: LabState, look: Look): Promise<SVGElement> {
    flushSync(() => {
      // Reduced motion would put messages halfway along their lanes and round the timers.
      this.lab.store.setState({ ...state, problem: null, preferences: { ...state.preferences, motion: 'full' } });
      this.root.render(
        <LabContext value={this.lab}>
          <BareStage size={this.size} look={look} />
        </LabContext>,
      );
    });
    await partsLoaded();
    const { problem } = this.lab.store.getState();
    if (problem !== null) throw new Error(problem.title);
    return element('svg', { ...this.size }, ...[...this.container.firstElementChild!.children].flatMap(standalone));
  }

  dispose(): void {
    this.root.unmount();
    this.lab.dispose();
  }
}

function BareStage({ size, look }: { readonly size: Size; readonly look: Look }) {
  return (
    <MotionContext value={useMotion()}>
      <svg {...size}>
        <rect {...size} style={{ fill: 'var(--surface-sunken)' }} />
        <LazyPart>
          <Arranged size={size} forAudience={false}>
            {(setting) => <Picture setting={setting} look={look} />}
          </Arranged>
        </LazyPart>
      </svg>
    </MotionContext>
  );
}

function Picture({ setting, look }: { readonly setting: Setting; readonly look: Look }) {
  return (
    <g transform={`scale(${setting.layout.scale})`}>
      <Drawing scene={useScene(setting, null)} selected={null} tabbable="" {...look} />
    </g>
  );
}

/** Waits for lazily loaded parts, such as the protocol's words for the stage (see `lazy.tsx`). */
async function partsLoaded(): Promise<void> {
  while (document.documentElement.hasAttribute('data-loading')) await new Promise((resolve) => setTimeout(resolve, 10));
}
