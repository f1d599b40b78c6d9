/** The main picture: the files with their chunks, and the racks with what each server holds. */
import type { ChunksPanel, FileRow, Rack, ShownChunk } from '#model/panels/chunks-panel.ts';
import type { Severity, Statement } from '#model/panels/panels.ts';
import { byteCount, encodeFile, shortHash } from '#protocols/file-store/node/content.ts';
import { countParts } from '#protocols/file-store/node/placement.ts';
import type { FileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import type { UploadRecord } from '#protocols/file-store/verify/activity.ts';
import { inspectMetadata } from '#protocols/file-store/verify/findings.ts';
import { copiesOn, dataById, inspectFiles, isUsable, toleratedFailures } from '#protocols/file-store/verify/health.ts';
import type { ChunkHealth, FileHealth, FileWorld } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { fileActions, rackActions, serverActions, uploadActions } from './actions.ts';
import { chunkLabel, copiesOnServer } from './contents.ts';

interface Scene {
  readonly world: FileWorld;
  readonly observed: Observed;
  readonly strings: FileStoreViewStrings;
  readonly files: readonly FileHealth[];
  /** The uploads that have not been committed yet. */
  readonly uploads: readonly UploadRecord[];
  readonly hashes: readonly string[];
}

const sessionOf = ({ op, client }: UploadRecord, { metadata: { sessions } }: Observed) =>
  op === `${client}.${sessions[client]?.seq}` ? sessions[client] : undefined;

export function chunksPanel(
  world: FileWorld,
  observed: Observed,
  members: ChunksPanel['metadata'],
  strings: FileStoreViewStrings,
): ChunksPanel {
  const { metadata, layout, activity } = observed;
  const files = inspectFiles(world, metadata, layout);
  const uploads = activity.uploads.filter(
    (one) => one.outcome === 'pending' && sessionOf(one, observed)?.upload !== null,
  );
  const onDisks = layout.chunkServers.flatMap((server) => copiesOn(world.nodes[server]));
  const contents = [...files, ...uploads].flatMap(({ content }) => encodeFile(content, layout));
  const hashes = [...new Set([...contents, ...onDisks].map(({ hash }) => hash))];
  const scene = { world, observed, strings, files, uploads, hashes };
  const racks = layout.rackServers.map((_, rack) => rackOf(rack, scene));
  const figures = {
    files: files.reduce((sum, { size }) => sum + size, 0),
    disks: byteCount(onDisks),
    uploads: activity.bytesUploaded,
    repair: activity.repair.bytesSent,
  };
  return {
    type: 'chunks',
    id: 'chunks',
    title: strings.title,
    summary: findDamage(scene) ?? describeState(scene, racks),
    metadata: members,
    uploads: uploadActions(world, strings.actions),
    files: [...files.map((file) => fileRow(file, scene)), ...uploads.map((upload) => uploadRow(upload, scene))],
    racks,
    figures: Object.entries(figures).map(([name, value]) => ({
      name: strings.figures[name as keyof typeof figures],
      value: strings.number(value),
    })),
  };
}

function shownChunk({ hash, size }: Pick<ChunkHealth, 'hash' | 'size'>, state: ShownChunk['state'], scene: Scene) {
  const text = scene.strings.chunk(shortHash(hash), size, state);
  return { digest: hash, label: chunkLabel(hash, scene.hashes), bytes: size, state, text };
}

const isReadable = ({ copies }: ChunkHealth, { layout }: Observed): boolean =>
  countParts(copies.filter(isUsable)) >= layout.code.data;

const isLost = (file: FileHealth, { layout }: Observed, world: FileWorld): boolean =>
  inspectMetadata(layout, file, world).lost !== undefined ||
  file.chunks.some(({ copies }) => countParts(copies.filter(({ state }) => state === 'good')) < layout.code.data);

function statusOf(file: FileHealth, { world, observed, strings: { statuses } }: Scene): FileRow['status'] {
  const { layout } = observed;
  const { unavailable } = inspectMetadata(layout, file, world);
  const { servers, racks } = toleratedFailures(file, layout);
  if (servers < 0 || unavailable !== undefined)
    return { mood: 'bad', text: isLost(file, observed, world) ? statuses.lost : statuses.unreadable };
  if (servers === 0) return { mood: 'warn', text: statuses.lastChance };
  const mood: Severity = servers < layout.code.parity ? 'warn' : 'good';
  if (mood === 'good' && racks === 0 && layout.racks > 1)
    return { mood: 'warn', text: statuses.exposedToRack(servers) };
  return { mood, text: statuses.survives(servers) };
}

function fileRow(file: FileHealth, scene: Scene): FileRow {
  const { world, observed, strings, files, uploads } = scene;
  const { name, size, content, chunks } = file;
  const { activity } = observed;
  const earlier = files.slice(0, files.indexOf(file)).flatMap((other) => other.chunks.map(({ id }) => id));
  const upload = activity.uploads.findLast(
    (one) => one.file === name && !uploads.includes(one) && JSON.stringify(one.content) === JSON.stringify(content),
  );
  const read = activity.reads.find((one) => one.file === name)?.outcome ?? 'not-found';
  return {
    name,
    detail: strings.detail(size, upload?.bytesSent ?? null, read === 'not-found' ? null : strings.reads[read]),
    status: statusOf(file, scene),
    chunks: chunks.map((chunk) =>
      shownChunk(
        chunk,
        isReadable(chunk, observed) ? (earlier.includes(chunk.id) ? 'shared' : 'stored') : 'missing',
        scene,
      ),
    ),
    actions: fileActions(world, name, strings.actions),
  };
}

function uploadRow(record: UploadRecord, scene: Scene): FileRow {
  const { world, observed, strings } = scene;
  const upload = sessionOf(record, observed)?.upload ?? null;
  const chunks = encodeFile(record.content, observed.layout).map((chunk, at) => {
    if (upload === null) return shownChunk(chunk, 'pending', scene);
    const id = upload.file.chunks[at]!;
    const copies = observed.metadata.chunks.find((entry) => entry.id === id)?.copies;
    if (copies === undefined) return shownChunk(chunk, 'missing', scene);
    const isStored = copies.every((copy) => dataById(copiesOn(world.nodes[copy.server])).has(copy.id));
    return shownChunk(chunk, upload.written.includes(id) ? (isStored ? 'stored' : 'pending') : 'shared', scene);
  });
  const size = chunks.reduce((sum, { bytes }) => sum + bytes, 0);
  return {
    name: record.file,
    detail: strings.detail(size, record.bytesSent, null),
    status: { mood: 'plain', text: strings.statuses.uploading },
    chunks,
    actions: fileActions(world, record.file, strings.actions),
  };
}

function rackOf(index: number, { world, observed, strings, files, hashes }: Scene): Rack {
  const { rackServers, code } = observed.layout;
  const servers = rackServers[index]!.map((node) => {
    const { status } = world.nodes[node]!;
    const copies = copiesOnServer(node, world, observed, files);
    const trouble = observed.metadata.dead.includes(node) ? 'dead' : status;
    const hasStarted = world.nodes[node]!.boots > 0;
    return {
      node,
      isDown: status === 'down' && hasStarted,
      remark: trouble === 'up' || !hasStarted ? null : strings.remarks[trouble],
      copies: copies.map(({ hash, part, state }) => ({
        digest: hash,
        label: chunkLabel(hash, hashes),
        ...(code.data > 1 && { part: String(part + 1) }),
        state,
        text: strings.storedCopy(shortHash(hash), part + 1, code.data, state),
      })),
      actions: serverActions(world, node, copies, strings.actions),
    };
  });
  return { title: strings.rack(index + 1), servers, actions: rackActions(world, rackServers[index]!, strings.actions) };
}

export function findDamage({
  world,
  observed,
  files,
  strings: { summary },
}: Omit<Scene, 'uploads' | 'hashes'>): Statement | null {
  const namesOf = (isAffected: (file: FileHealth) => boolean) => files.filter(isAffected).map(({ name }) => name);
  const wrong = observed.activity.reads.find(
    ({ file, outcome }) => outcome === 'wrong' && files.some(({ name }) => name === file),
  );
  if (wrong !== undefined) return statement('bad', summary.wrongRead(wrong.file));
  const lost = namesOf((file) => isLost(file, observed, world));
  if (lost.length > 0) return statement('bad', summary.lost(lost));
  const unreadable = namesOf(({ chunks }) => !chunks.every((chunk) => isReadable(chunk, observed)));
  if (unreadable.length > 0) return statement('bad', summary.unreadable(unreadable));
  return observed.findings.unavailable?.cause === 'no-metadata-majority' ? statement('bad', summary.noMetadata) : null;
}

function describeState({ observed, files, uploads, strings: { summary } }: Scene, racks: readonly Rack[]): Statement {
  const { layout, findings } = observed;
  const holdersOf = (state: ShownChunk['state']) =>
    racks
      .flatMap(({ servers }) => servers)
      .flatMap(({ node, copies }) => (copies.some((copy) => copy.state === state) ? [node] : []));
  if (holdersOf('corrupt').length > 0) return statement('warn', summary.corrupt(holdersOf('corrupt')));
  const degraded = new Set(findings.degraded.map(({ chunk }) => chunk)).size;
  if (degraded > 0) return statement('warn', summary.degraded(degraded));
  const [upload] = uploads;
  if (upload !== undefined) {
    const { client, file, content } = upload;
    const missing = sessionOf(upload, observed)?.upload?.written.length ?? null;
    return statement('plain', summary.uploading(client, file, missing, encodeFile(content, layout).length));
  }
  if (holdersOf('garbage').length > 0) return statement('plain', summary.garbage);
  if (files.length === 0) return statement('plain', summary.empty);
  return statement('good', summary.healthy(layout.code.data, layout.parts));
}
