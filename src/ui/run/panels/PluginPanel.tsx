/** Draws one panel of a plugin with the component for its kind. All kinds except logs are loaded on demand. */
import type { Panel } from '#model/panels/panels.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { LogGrid } from './logs/LogGrid.tsx';
import styles from './Panels.module.css';

const Matrix = lazyPart(async () => (await import('./kinds/matrix/Matrix.tsx')).Matrix);
const Ladder = lazyPart(async () => (await import('./kinds/ladder/Ladder.tsx')).Ladder);
const Phases = lazyPart(async () => (await import('./kinds/phases/Phases.tsx')).Phases);
const Lanes = lazyPart(async () => (await import('./kinds/lanes/Lanes.tsx')).Lanes);
const QuorumGrid = lazyPart(async () => (await import('./kinds/grid/QuorumGrid.tsx')).QuorumGrid);
const RingView = lazyPart(async () => (await import('./kinds/ring/RingView.tsx')).RingView);
const KeysOnServers = lazyPart(async () => (await import('./kinds/ring/KeysOnServers.tsx')).KeysOnServers);
const Shards = lazyPart(async () => (await import('./kinds/shards/Shards.tsx')).Shards);
const Copies = lazyPart(async () => (await import('./kinds/copies/Copies.tsx')).Copies);
const Chunks = lazyPart(async () => (await import('./kinds/chunks/Chunks.tsx')).Chunks);
const Locks = lazyPart(async () => (await import('./kinds/locks/Locks.tsx')).Locks);
const Queues = lazyPart(async () => (await import('./kinds/queues/Queues.tsx')).Queues);
const Ruler = lazyPart(async () => (await import('./kinds/ruler/Ruler.tsx')).Ruler);
const LogRuler = lazyPart(async () => (await import('./kinds/log-ruler/LogRuler.tsx')).LogRuler);
const Charts = lazyPart(async () => (await import('./kinds/charts/Charts.tsx')).Charts);
const Recovery = lazyPart(async () => (await import('./kinds/recovery/Recovery.tsx')).Recovery);
const Statements = lazyPart(async () => (await import('./kinds/statements/Statements.tsx')).Statements);
const Output = lazyPart(async () => (await import('./kinds/output/Output.tsx')).Output);
const Tiles = lazyPart(async () => (await import('./kinds/table/Tiles.tsx')).Tiles);
const TableView = lazyPart(async () => (await import('./kinds/table/TableView.tsx')).TableView);

interface Props {
  readonly panel: Panel;
  /** Shows the panel's title, which is needed unless the tab already has that name. */
  readonly titled: boolean;
  /** Shows the legend. One legend is enough for all panels of a kind. */
  readonly explained: boolean;
  /** The main picture fills its area, marks what this round changed, and shows details only with the legend. */
  readonly isMain?: boolean;
}

export function PluginPanel({ panel, titled, explained, isMain = false }: Props) {
  if (panel.type === 'logs' && !titled) return <LogGrid panel={panel} explained={explained} isMain={isMain} />;
  const hasOwnHeading = panel.type === 'lanes' && panel.identity !== undefined;
  return (
    <section>
      {titled && !hasOwnHeading && (
        <h2 className={styles.heading}>
          <GlossaryLabel label={panel.title} />
        </h2>
      )}
      <LazyPart fallback={<div className={styles.coming} />}>
        <Kind panel={panel} explained={explained} isMain={isMain} />
      </LazyPart>
    </section>
  );
}

function Kind({ panel, explained, isMain }: Required<Omit<Props, 'titled'>>) {
  switch (panel.type) {
    case 'logs':
      return <LogGrid panel={panel} explained={explained} isMain={isMain} />;
    case 'table':
      return panel.conclusion === undefined ? (
        <TableView panel={panel} />
      ) : (
        <Tiles panel={panel} conclusion={panel.conclusion} />
      );
    case 'matrix':
      return <Matrix panel={panel} explained={explained} />;
    case 'ladder':
      return <Ladder panel={panel} explained={explained} />;
    case 'phases':
      return <Phases panel={panel} />;
    case 'lanes':
      return <Lanes panel={panel} explained={explained} isMain={isMain} />;
    case 'grid':
      return <QuorumGrid panel={panel} explained={explained} />;
    case 'statements':
      return <Statements panel={panel} />;
    case 'output':
      return <Output panel={panel} />;
    case 'locks':
      return <Locks panel={panel} explained={explained} />;
    case 'queues':
      return <Queues panel={panel} explained={explained} />;
    case 'recovery':
      return <Recovery panel={panel} explained={explained} />;
    case 'ruler':
      return <Ruler panel={panel} />;
    case 'log-ruler':
      return <LogRuler panel={panel} explained={explained} />;
    case 'charts':
      return <Charts panel={panel} isPanel />;
    case 'copies':
      return <Copies panel={panel} />;
    case 'chunks':
      return <Chunks panel={panel} explained={explained} />;
    case 'shards':
      return <Shards panel={panel} isMain={isMain} />;
    case 'ring':
      if (panel.servers) return <KeysOnServers panel={panel} ring={panel.servers} />;
      return <RingView panel={panel} explained={explained} />;
  }
}
