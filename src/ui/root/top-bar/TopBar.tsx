/** The top bar: what runs, its scenario, the transport, and the ways to share and compare. */
import { ChevronDown, LayoutGrid } from 'lucide-react';
import { isAttached } from '#app/run/branch.ts';
import { Deferred } from '#ui/shared/loading/deferred.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useProtocolStrings, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { homeRouteStrings } from '#ui/pages/home/strings/route.ts';
import { ProtocolButton } from './ProtocolButton.tsx';
import { shownKey } from '#ui/shared/command.ts';
import { Transport } from './Transport.tsx';
import styles from './TopBar.module.css';
import { useFittingItems } from './use-fitting-items.ts';
import { shellStrings } from '#ui/root/strings/strings.ts';
import { commonStrings } from '#ui/shared/strings/strings.ts';

const ProtocolMenu = lazyPart(async () => (await import('./ProtocolMenu.tsx')).ProtocolMenu);
const Subject = lazyPart(async () => (await import('#ui/run/attach/AttachedBar.tsx')).Subject);
const Tools = lazyPart(async () => (await import('./Tools.tsx')).Tools);
const ScenarioPicker = lazyPart(async () => (await import('./ScenarioPicker.tsx')).ScenarioPicker);

export function TopBar({ narrow }: { readonly narrow: boolean }) {
  const { brand } = useStrings(commonStrings);
  const bar = useFittingItems(
    useLabState(({ plugin, language, scenarioId }) => `${plugin.strings[language].name} ${scenarioId}`),
  );
  return (
    <header ref={bar} className={styles.bar}>
      <h1 className={styles.brand}>
        <Logo />
        <span className={styles.name}>{brand}</span>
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
  const strings = useStrings(shellStrings);
  const home = useStrings(homeRouteStrings);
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
            aria-label={strings.protocols}
            title={`${home.label} (${shownKey(strings, 'g')})`}
          >
            <LayoutGrid size={16} aria-hidden />
            <span className={styles.homeName}>{strings.protocols}</span>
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
  const strings = useStrings(shellStrings);
  const protocolStrings = useProtocolStrings();
  const scenarioId = useLabState((state) => state.scenarioId);
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.scenario}`}
      aria-label={strings.scenario}
      data-conclusion
      disabled
    >
      {scenarioId === null ? strings.ownScenario : (protocolStrings.scenarios[scenarioId]?.title ?? scenarioId)}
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
