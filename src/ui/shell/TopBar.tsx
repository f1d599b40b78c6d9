/** The top bar: what runs, its scenario, the transport, and the ways to share and compare. */
import { ChevronDown, LayoutGrid } from 'lucide-react';
import { isAttached } from '#app/run/branch.ts';
import { Deferred } from '#ui/deferred.tsx';
import { lazyPart, LazyPart } from '#ui/lazy.tsx';
import { useLab, useCatalogue, useLabState, useWords } from '#ui/use-lab.ts';
import controls from '#ui/theme/controls.module.css';
import { ProtocolButton } from './ProtocolButton.tsx';
import { shownKey } from './time-commands.ts';
import { Transport } from './Transport.tsx';
import styles from './TopBar.module.css';
import { useFittingItems } from './use-fitting-items.ts';
import { shellWords } from './strings/strings.ts';

const ProtocolMenu = lazyPart(async () => (await import('./ProtocolMenu.tsx')).ProtocolMenu);
const Subject = lazyPart(async () => (await import('#ui/attach/AttachedBar.tsx')).Subject);
const Tools = lazyPart(async () => (await import('./Tools.tsx')).Tools);
const ScenarioPicker = lazyPart(async () => (await import('./ScenarioPicker.tsx')).ScenarioPicker);

export function TopBar({ narrow }: { readonly narrow: boolean }) {
  const words = useWords(shellWords);
  const bar = useFittingItems(
    useLabState(({ exhibit, language, lesson }) => `${exhibit.words[language].name} ${lesson}`),
  );
  return (
    <header ref={bar} className={styles.bar}>
      <h1 className={styles.brand}>
        <Logo />
        <span className={styles.name}>{words.brand}</span>
      </h1>
      <Pickers />
      {!narrow && <Transport />}
      <div className={styles.end} data-part="menus">
        <Deferred fallback={null}>
          <Tools narrow={narrow} />
        </Deferred>
      </div>
    </header>
  );
}

/** Which protocol and which scenario. */
function Pickers() {
  const lab = useLab();
  const words = useWords(shellWords);
  const alone = useLabState(({ embedded, live }) => embedded || live !== undefined);
  const attached = useLabState(isAttached);
  return (
    <div className={styles.group} data-part="menus">
      {!alone && (
        <>
          <button
            type="button"
            className={`${controls.button} ${styles.home}`}
            onClick={() => lab.openDialog({ type: 'home' })}
            aria-label={words.protocols}
            title={`${words.commands.home} (${shownKey(words, 'g')})`}
          >
            <LayoutGrid size={16} aria-hidden />
            <span className={styles.homeName}>{words.protocols}</span>
          </button>
          {!attached && (
            <Deferred fallback={<ProtocolButton disabled />}>
              <ProtocolMenu />
            </Deferred>
          )}
        </>
      )}
      {attached ? (
        <LazyPart>
          <Subject />
        </LazyPart>
      ) : (
        <Deferred fallback={<StillPicker />}>
          <ScenarioPicker />
        </Deferred>
      )}
    </div>
  );
}

/** The picker's look, before its code is there. */
function StillPicker() {
  const words = useWords(shellWords);
  const catalogue = useCatalogue();
  const lesson = useLabState((state) => state.lesson);
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.scenario}`}
      aria-label={words.scenario}
      data-conclusion
      disabled
    >
      {lesson === null ? words.ownScenario : (catalogue.lessons[lesson]?.title ?? lesson)}
      <ChevronDown size={14} aria-hidden />
    </button>
  );
}

/** Three nodes that agree. */
function Logo() {
  return (
    <svg className={styles.logo} viewBox="0 0 28 28" aria-hidden="true">
      <circle cx="14" cy="14" r="9.5" fill="none" stroke="currentColor" strokeWidth="2" opacity="0.45" />
      <circle cx="14" cy="4.5" r="4" fill="currentColor" />
      <circle cx="5.8" cy="18.8" r="4" fill="currentColor" />
      <circle cx="22.2" cy="18.8" r="4" fill="currentColor" />
    </svg>
  );
}
