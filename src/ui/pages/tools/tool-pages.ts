/** The tools that the Tools page and the header's menu list. */
import {
  ChartPie,
  ClipboardCheck,
  Database,
  FileText,
  Gauge,
  GitCompare,
  Layers,
  Lock,
  PencilLine,
  Radar,
  Server,
  ShieldOff,
  Terminal,
} from 'lucide-react';
import { searchRouteStrings } from '#ui/pages/explore/strings/route.ts';
import { historyRouteStrings } from '#ui/pages/histories/strings/route.ts';
import { loadRouteStrings } from '#ui/pages/load/strings/route.ts';
import { locksRouteStrings } from '#ui/pages/lock-services/strings/route.ts';
import { replicationRouteStrings } from '#ui/pages/replication/strings/route.ts';
import { pipelineRouteStrings } from '#ui/pages/pipeline/strings/route.ts';
import { placementRouteStrings } from '#ui/pages/placement/strings/route.ts';
import { rulesRouteStrings } from '#ui/pages/rule-lab/strings/route.ts';
import { storeRouteStrings } from '#ui/pages/store/strings/route.ts';
import { traceRouteStrings } from '#ui/pages/traces/strings/route.ts';
import { commandLineRouteStrings } from './strings/route.ts';

/** The tools that are pages, by section. Each has the title of its page. */
export const TOOL_PAGES = {
  design: [
    { id: 'store', path: 'store', route: storeRouteStrings, Icon: Server },
    { id: 'load', path: 'load', route: loadRouteStrings, Icon: Gauge },
    { id: 'placement', path: 'placement', route: placementRouteStrings, Icon: ChartPie },
    { id: 'pipeline', path: 'tools/pipeline', route: pipelineRouteStrings, Icon: Layers },
  ],
  own: [
    { id: 'history', path: 'tools/history', route: historyRouteStrings, Icon: ClipboardCheck },
    { id: 'trace', path: 'tools/trace', route: traceRouteStrings, Icon: FileText },
    { id: 'command-line', path: 'tools/command-line', route: commandLineRouteStrings, Icon: Terminal },
  ],
  protocols: [
    { id: 'violations', path: 'tools/violations', route: searchRouteStrings, Icon: Radar },
    { id: 'safeguards', path: 'tools/safeguards', route: rulesRouteStrings, Icon: ShieldOff },
    { id: 'replication', path: 'tools/replication', route: replicationRouteStrings, Icon: Database },
    { id: 'locks', path: 'tools/locks', route: locksRouteStrings, Icon: Lock },
  ],
} as const;

/** The tools that are dialogs about the current run. */
export const TOOL_DIALOGS = [
  { type: 'compare', Icon: GitCompare },
  { type: 'exercise', Icon: PencilLine },
] as const;
