/** The file store's view: the metadata group and the racks in columns, with the chunks as the main picture. */
import { cachedPerObject } from '#base/maps.ts';
import type { Language } from '#model/language.ts';
import type { TablePanel } from '#model/panels/panels.ts';
import type { Cluster, View } from '#model/view.ts';
import { linkId, type NodeRecord } from '#model/world.ts';
import { encodeFile, shortHash } from '#protocols/file-store/node/content.ts';
import { logCommandText } from '#protocols/file-store/node/metadata.ts';
import { isChunkServer, type Layout } from '#protocols/file-store/node/settings.ts';
import type { Durable, Message, State } from '#protocols/file-store/node/state.ts';
import { fileStoreViewStrings, type FileStoreViewStrings } from '#protocols/file-store/strings/view.ts';
import { logProjection, type Observed } from '#protocols/file-store/verify/observer.ts';
import { defaultStrings } from '#protocols/shared/kit/strings/en.ts';
import { tablePanel } from '#protocols/shared/kit/view/panels.ts';
import { downNode } from '#protocols/shared/kit/view/view.ts';
import { raftGroupStrings } from '#protocols/raft/strings/group.ts';
import { raftGroupView } from '#protocols/raft/view/group.ts';
import { chunksPanel } from './chunks-panel.ts';
import { messageView } from './messages.ts';
import { chunkServerView, fileClientView, metadataView } from './nodes.ts';

/** Any server can talk to any other, so only the links with a fault are drawn. */
function clusterIn({ metadataNodes, chunkServers, rackServers }: Layout, strings: FileStoreViewStrings): Cluster {
  return {
    servers: [...metadataNodes, ...chunkServers],
    columns: [metadataNodes, ...rackServers],
    columnTitles: [strings.metadata, ...rackServers.map((_, rack) => strings.rack(rack + 1))],
    drawsLink: (a, b, links) =>
      [links[linkId(a, b)], links[linkId(b, a)]].some((link) => link?.cut === true || link?.held === true),
  };
}

function tablesOf({ metadata, activity, layout }: Observed, strings: FileStoreViewStrings): readonly TablePanel[] {
  const index = metadata.chunks.map(({ hash, size, references, copies }) => ({
    node: null,
    cells: [
      { text: shortHash(hash), code: true },
      strings.number(size),
      String(references),
      copies.map(({ server }) => server).join(' '),
    ],
  }));
  const uploads = activity.uploads.map(({ client, file, content, newChunks, bytesSent, outcome }) => ({
    node: client,
    cells: [
      { text: file, code: true },
      String(encodeFile(content, layout).length),
      String(newChunks ?? ''),
      strings.number(bytesSent),
      strings.outcomes[outcome],
    ],
  }));
  return [
    tablePanel(strings, 'index', ['chunk', 'size', 'references', 'servers'], index),
    tablePanel(strings, 'uploads', ['file', 'chunks', 'newChunks', 'sent', 'outcome'], uploads),
  ];
}

export function fileStoreView(language: Language): View<State, Message, Durable, Observed> {
  const strings = fileStoreViewStrings[language];
  const log = raftGroupView(raftGroupStrings[language], { text: logCommandText, label: logCommandText });
  const memberOf = (record: NodeRecord<State, Durable>) => {
    const member = logProjection.record(record);
    return member === null ? downNode(strings.metadata, []) : log.node(member);
  };
  const clusterOf = cachedPerObject((layout: Layout) => clusterIn(layout, strings));
  return {
    node(record, id) {
      if (isChunkServer(id)) return chunkServerView(record, id, strings);
      if (/^m\d+$/.test(id)) return metadataView(record, memberOf(record), strings);
      return fileClientView(
        record.state?.kind === 'client' ? record.state : null,
        defaultStrings[language].client,
        strings,
      );
    },
    message: (message) => (message.type === 'Log' ? log.message(message.message) : messageView(message, strings)),
    panels(moment, observed) {
      const members = observed.layout.metadataNodes.map((node) => {
        const record = moment.world.nodes[node]!;
        const { tone, epoch } = memberOf(record);
        return { node, tone: record.status === 'down' ? ('down' as const) : tone, epoch };
      });
      return [
        chunksPanel(moment.world, observed, members, strings),
        log.logs(logProjection.moment(moment), observed.log),
        ...tablesOf(observed, strings),
      ];
    },
    cluster: ({ layout }) => clusterOf(layout),
    decision: (fact) => log.decision(fact),
    legend: log.legend,
  };
}
