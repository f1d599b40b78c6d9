import type { NodeId } from '#model/protocol.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const notServers = (field: string, value: string, servers: readonly NodeId[]): string =>
  zh`${field} 必须是节点列表，其中的节点只能从 ${JSON.stringify(servers)} 中选，且不能重复，但实际是 ${value}`;
