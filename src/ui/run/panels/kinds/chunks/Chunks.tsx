/** Draws the files of a store as rows of chunks, and below them the racks with each server's copies. */
import { Upload } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { ChunksPanel, FileRow, Rack, RackServer, ShownChunk } from '#model/panels/chunks-panel.ts';
import { SeverityIcon, Summary } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { chunkFill } from '#ui/shared/theme/chunk-colours.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { ActionMenu } from './ActionMenu.tsx';
import styles from './Chunks.module.css';
import { chunksStrings } from './strings/en.ts';

const isDamaged = ({ state }: ShownChunk): boolean => state === 'corrupt' || state === 'missing';

/** The servers follow the files. */
function describeRows({ files, racks }: ChunksPanel): readonly RowContent[] {
  return [
    ...files.map(({ name, detail, status, chunks }) => ({
      name,
      items: [detail, status, ...chunks],
      damage: status.mood === 'bad' ? [status] : [],
      hasLoss: status.mood === 'bad',
      isBusy: true,
    })),
    ...racks.flatMap(({ servers }) =>
      servers.map(({ node, remark, copies }) => ({
        name: node,
        items: [remark, copies],
        damage: copies.filter(isDamaged),
      })),
    ),
  ];
}

export function Chunks({ panel, explained }: { readonly panel: ChunksPanel; readonly explained: boolean }) {
  const { summary, metadata, uploads, files, racks, figures } = panel;
  const strings = useStrings(chunksStrings);
  const tip = useTip();
  const weights = useRowWeights(panel, describeRows);
  const servers = racks.flatMap((rack) => rack.servers);
  const weightOf = (server: RackServer) => weights[files.length + servers.indexOf(server)];
  const pointed = tip.mark?.getAttribute('data-digest') ?? null;
  const scale = Math.max(1, ...files.map(({ chunks }) => chunks.reduce((sum, { bytes }) => sum + bytes, 0)));
  const used = [...files.flatMap(({ chunks }) => chunks), ...racks.flatMap(copiesIn)].map(({ state }) => state);
  const legend = Object.entries(strings.states).filter(
    ([state]) => explained || (state !== 'stored' && used.some((other) => other === state)),
  );
  return (
    <div className={styles.panel} {...tip.handlers} data-facts data-rows>
      <Summary statement={summary} />
      <div className={styles.head}>
        <span>{strings.metadata}</span>
        {metadata.map((member) => (
          <NodeName key={member.node} {...member} />
        ))}
        <dl className={styles.figures}>
          {figures.map(({ name, value }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <ActionMenu className={controls.button} actions={uploads}>
          <Upload size={13} aria-hidden />
          {strings.upload}
        </ActionMenu>
      </div>
      {files.length === 0 && <p className={styles.noFiles}>{strings.noFiles}</p>}
      <ul className={styles.files} aria-label={strings.files}>
        {files.map((file, at) => (
          <File key={at} file={file} scale={scale} pointed={pointed} weight={weights[at]} />
        ))}
      </ul>
      <div className={styles.racks}>
        {racks.map((rack) => (
          <RackBox key={rack.title} rack={rack} pointed={pointed} weightOf={weightOf} />
        ))}
      </div>
      <div className={styles.legend}>
        {legend.length > 0 && (
          <ul className={parts.legend} aria-label={strings.legend}>
            {legend.map(([state, text]) => (
              <li key={state}>
                <i className={styles.chunk} data-state={state} /> {text}
              </li>
            ))}
          </ul>
        )}
      </div>
      <LaterTip tip={tip} />
    </div>
  );
}

const copiesIn = ({ servers }: Rack): readonly ShownChunk[] => servers.flatMap(({ copies }) => copies);

/** The digest of the chunk under the pointer. Its other copies are highlighted. */
interface Pointing {
  readonly pointed: string | null;
}

interface FileProps extends Pointing {
  readonly file: FileRow;
  /** The number of bytes that the whole width represents. */
  readonly scale: number;
  readonly weight: number | undefined;
}

function File({ file, scale, pointed, weight }: FileProps) {
  const { name, detail, status, chunks, actions } = file;
  const strings = useStrings(chunksStrings);
  return (
    <li className={styles.file} data-weight={weight}>
      <ActionMenu className={styles.name} actions={actions}>
        <code>{name}</code>
      </ActionMenu>
      <span className={styles.detail}>{detail}</span>
      <span className={styles.status} data-mood={status.mood} data-conclusion>
        <SeverityIcon mood={status.mood} size={13} />
        {status.text}
      </span>
      <div className={styles.strip} role="group" aria-label={strings.chunksOf(name)}>
        {chunks.map((chunk, at) => (
          <Chunk key={at} chunk={chunk} pointed={pointed} width={`${(100 * chunk.bytes) / scale}%`} />
        ))}
      </div>
    </li>
  );
}

interface RackProps extends Pointing {
  readonly rack: Rack;
  readonly weightOf: (server: RackServer) => number | undefined;
}

function RackBox({ rack: { title, servers, actions }, pointed, weightOf }: RackProps) {
  return (
    <div className={styles.rack} role="group" aria-label={title} data-down={servers.every(({ isDown }) => isDown)}>
      <ActionMenu className={styles.name} actions={actions}>
        {title}
      </ActionMenu>
      {servers.map((server) => (
        <div
          key={server.node}
          className={styles.server}
          role="group"
          aria-label={server.node}
          data-down={server.isDown}
          data-weight={weightOf(server)}
        >
          <div>
            <ActionMenu className={styles.name} actions={server.actions}>
              {server.node}
            </ActionMenu>
            {server.remark !== null && <small>{server.remark}</small>}
          </div>
          <div className={styles.copies}>
            {server.copies.map((copy, at) => (
              <Chunk key={at} chunk={copy} pointed={pointed} />
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

function Chunk({ chunk, pointed, width }: Pointing & { readonly chunk: ShownChunk; readonly width?: string }) {
  const { digest, label, part, state, text } = chunk;
  return (
    <span
      className={styles.chunk}
      style={{ '--chunk': chunkFill(digest), width } as CSSProperties}
      role="img"
      aria-label={text}
      data-cell
      data-state={state}
      data-digest={digest}
      data-pointed={digest === pointed}
    >
      <code>{label}</code>
      {part !== undefined && <sub>{part}</sub>}
    </span>
  );
}
