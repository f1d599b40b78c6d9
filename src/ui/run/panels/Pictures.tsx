/** The subject's pictures, of which one is shown beside the stage. Its title is the menu of the others. */
import { useRef, useState, type SyntheticEvent } from 'react';
import { hasQuestions } from '#app/play/ask/load-inquiry.ts';
import { panelIdsIn } from '#app/screen/scenario-picture.ts';
import { askAbout } from '#ui/run/asking.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { WordTips } from '#ui/shared/glossary/WordTips.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { ASKED } from '#ui/shared/tips/use-tip.ts';
import { useLab, useLabState, useView } from '#ui/shared/use-lab.ts';
import { QuestionHint, Questions } from './Questions.tsx';
import { useToDecision } from './decided.ts';
import { MainPicture, ScenarioPicture } from './MainPicture.tsx';
import styles from './Panels.module.css';
import { PictureTools } from './PictureTools.tsx';
import { PluginPanel } from './PluginPanel.tsx';
import { isDrawing, MAIN, TERMS, type Picture } from './tabs.ts';
import { usePictureChoice } from './use-pictures.ts';
import { useRevealedRows } from './use-revealed-rows.ts';
import { useStartEditing } from './start/use-start-editing.ts';

const PresetBar = lazyPart(async () => (await import('./rules/PresetPicker.tsx')).PresetBar);
const StartEditor = lazyPart(async () => (await import('./start/StartEditor.tsx')).StartEditor);
const OriginVerdict = lazyPart(async () => (await import('./origin/OriginVerdict.tsx')).OriginVerdict);
const Terms = lazyPart(async () => (await import('./terms/Terms.tsx')).Terms);

/** Any larger, and the picture's text would dwarf the text around it. */
const MAX_SCALE = 1.25;
const MAX_SCALE_PRESENTING = 2.2;

export function Pictures() {
  const { pictures, picture } = usePictureChoice();
  const { drawers } = useLab().screen;
  const [explained, setExplained] = useState(false);
  const { row, toggle } = useStartEditing();
  const area = useRef<HTMLDivElement>(null);
  if (picture === undefined) return null;
  return (
    <div ref={area} className={styles.panels} data-pictures>
      <PictureTools
        pictures={pictures}
        shown={picture}
        onChoose={(id) => {
          if (row !== null) toggle();
          drawers.setState({ picture: id === MAIN ? null : id });
        }}
        explained={explained}
        onExplain={setExplained}
      />
      {row === null ? (
        <Shown picture={picture} isMain={picture.id === MAIN} explained={explained} />
      ) : (
        <LazyPart>
          <StartEditor row={row} />
        </LazyPart>
      )}
      {row === null && <TypedStart />}
      <Questions area={area} />
    </div>
  );
}

/** The verdict stays only while the picture shows what was typed. */
function TypedStart() {
  const isFree = useControl(({ mode }) => mode.kind === 'free');
  const scenario = useLabState(({ plugin, scenarioId, branch, cursor }) =>
    plugin.startModel && scenarioId === null && branch.moments[cursor]!.world.now === 0 ? branch.scenario : null,
  );
  if (!isFree || scenario === null || Object.keys(scenario.disks).length === 0) return null;
  return (
    <LazyPart>
      <OriginVerdict scenario={scenario} />
    </LazyPart>
  );
}

interface PictureProps {
  readonly picture: Picture;
  readonly isMain: boolean;
  readonly explained: boolean;
}

function Shown({ picture, isMain, explained }: PictureProps) {
  const area = useRef<HTMLDivElement>(null);
  const toDecision = useToDecision();
  const { openAt } = useStartEditing();
  const { presets, presenting } = useLabState(({ plugin, presenting }) => ({ presets: plugin.presets, presenting }));
  // Beside a system's diagram, the main picture may consist of tables, which are then kept short.
  const isSystem = useView().system !== undefined;
  const isFitted = isMain && (isSystem || (picture.panels.length === 1 && isDrawing(picture.panels[0]!)));
  const isOfScenario = panelIdsIn(picture.id).length > 0;
  const maxScale = presenting ? MAX_SCALE_PRESENTING : MAX_SCALE;
  const lab = useLab();
  const canAsk = useControl(({ exercise }) => exercise === null && hasQuestions(lab.store.getState().branch));
  const activate = (event: SyntheticEvent): void => {
    const mark = (event.target as Element).closest(ASKED);
    if (mark === null && isMain) openAt(event.target);
    if (mark === null) return toDecision(event.target);
    event.preventDefault();
    askAbout(lab, { subject: mark.closest('[data-subject]')!.getAttribute('data-subject')!, mark });
  };
  return (
    <div
      ref={area}
      data-part="picture"
      className={styles.picture}
      data-legend={explained || undefined}
      data-asks={canAsk || undefined}
      onClick={activate}
      onKeyDown={(event) => {
        if (event.key === 'Enter') activate(event);
      }}
    >
      {isMain && presets !== undefined && !presenting && (
        <LazyPart>
          <PresetBar presets={presets} />
        </LazyPart>
      )}
      {isFitted && <MainPicture maxScale={maxScale} below={picture.panels.slice(1)} explained={explained} />}
      {isOfScenario && (
        <ScenarioPicture key={picture.id} panels={picture.panels} maxScale={maxScale} explained={explained} />
      )}
      {!isFitted && !isOfScenario && <Scrolling key={picture.id} picture={picture} explained={explained} />}
      {canAsk && <QuestionHint picture={picture} />}
      <WordTips area={area} focusable="[role=columnheader], [role=rowheader] *" />
    </div>
  );
}

/** The other pictures may be longer than the area. One legend is enough for all panels of a type. */
function Scrolling({ picture, explained }: { readonly picture: Picture; readonly explained: boolean }) {
  const { id, title, panels } = picture;
  const scroller = useRef<HTMLDivElement>(null);
  const actingNode = useLabState(({ branch, cursor, status }) =>
    status === 'playing' ? null : branch.moments[cursor]!.node,
  );
  const onScroll = useRevealedRows(scroller, actingNode);
  return (
    <div ref={scroller} className={styles.scroller} onScroll={onScroll} role="group" aria-label={title} tabIndex={0}>
      {panels.map((panel, index) => (
        <PluginPanel
          key={panel.id}
          panel={panel}
          titled={panels.length > 1 || panel.title !== title}
          explained={explained && !panels.slice(index + 1).some(({ type }) => type === panel.type)}
        />
      ))}
      {id === TERMS && (
        <LazyPart>
          <Terms />
        </LazyPart>
      )}
    </div>
  );
}
