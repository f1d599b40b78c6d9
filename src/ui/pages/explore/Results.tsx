/** Lays out a search's result, with its further questions and drawers. Before any search, it shows what one would check. */
import { ArrowLeft, Gauge, Infinity as Endlessly, ListChecks, Share2, ShieldAlert, ShieldCheck } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { exploration, isOutdated, plannedJob } from '#app/tool-pages/explore/explore.ts';
import { DRAWABLE } from '#app/tool-pages/explore/graph.ts';
import { jobResults } from '#app/tool-pages/explore/job-results.ts';
import { foundShortest, isActive, type Job, type LivenessResult } from '#app/tool-pages/explore/job.ts';
import { encodeSearch } from '#app/tool-pages/explore/search-link.ts';
import { linkOf } from '#app/tool-pages/explore/watch.ts';
import { isOwnName } from '#model/own-name.ts';
import { pluginForSearch } from '#model/plugin.ts';
import { usePageLink } from '#ui/shared/copy/page-link.ts';
import { useLocalContent } from '#ui/shared/copy/local-content.ts';
import type { LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import { Headline } from '#ui/shared/tool/Headline.tsx';
import type { PanelProps, ToolDrawer } from '#ui/shared/tool/Panel.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import type { ToolAction } from '#ui/shared/tool/Toolbar.tsx';
import { ToolPage } from '#ui/shared/tool/ToolPage.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Coverage } from './Coverage.tsx';
import styles from './explore.module.css';
import { Statistics } from './Statistics.tsx';
import type { JobProps } from './job-props.ts';
import { PropertyList } from './PropertyList.tsx';
import { Schedule } from './Schedule.tsx';
import { Scope } from './Scope.tsx';
import { SearchHeadline } from './SearchHeadline.tsx';
import { StateGraph } from './StateGraph.tsx';
import { exploreStrings, type ExplorePageStrings } from './strings/en.ts';
import { SEARCH_PAGE } from './use-search-address.ts';
import { useTold, type Told } from './use-told.ts';

type View = 'search' | 'graph' | 'liveness';

interface Props extends Omit<PanelProps, 'drawers'> {
  readonly title: string;
  readonly problem: string | null;
  readonly known: readonly LoadedPlugin[];
  readonly primary: ReactNode;
}

export function Results({ known, ...page }: Props) {
  const strings = useStrings(exploreStrings);
  const { job, plugin, isPlan } = useShownJob(known);
  // A new search returns to its own result.
  const [chosen, choose] = useState<{ readonly request: Job['request']; readonly view: View } | null>(null);
  const view = chosen !== null && chosen.request === job?.request ? chosen.view : 'search';
  const finding = view === 'liveness' ? null : (job?.finding ?? null);
  const trace = (finding ?? (view === 'liveness' ? livenessIn(job!) : null))?.trace ?? null;
  const told = useTold(plugin, trace, finding);
  usePageLink(() => (plugin && trace ? linkOf(plugin, trace) : linkToForm()));
  const isOwn = useStore(exploration.store, ({ draft }) => isOwnName(draft.protocol));
  useLocalContent(isOwn && trace === null ? 'input' : null);
  if (job === null || plugin === null) {
    const headline = <Headline name={page.title} text={plugin === null ? strings.coming : strings.notSearchable} />;
    return (
      <ToolPage {...page} headline={headline} actions={[]} drawers={[]}>
        {null}
      </ToolPage>
    );
  }
  const about = isPlan ? 'plan' : view === 'liveness' ? view : 'search';
  return (
    <ToolPage
      {...page}
      headline={<SearchHeadline job={job} plugin={plugin} about={about} told={told} />}
      actions={listActions({ job, plugin }, strings, view, (next) => choose({ request: job.request, view: next }))}
      drawers={isPlan ? [] : listDrawers({ job, plugin }, strings)}
    >
      <section className={`${tool.card} ${styles.result}`} aria-label={strings.result} tabIndex={0}>
        <Evidence job={job} plugin={plugin} view={view} told={told} />
      </section>
    </ToolPage>
  );
}

/** The link repeats the search if the result on screen belongs to the form. */
async function linkToForm(): Promise<string> {
  const state = exploration.store.getState();
  if (isOwnName(state.draft.protocol)) return `#/${SEARCH_PAGE.path}`;
  return `#/${SEARCH_PAGE.path}?${await encodeSearch(state.draft, state.job !== null && !isOutdated(state))}`;
}

/** The last job, unless it checked code that is no longer on screen, and otherwise the one that the form describes. */
function useShownJob(known: readonly LoadedPlugin[]) {
  const { job: last, draft } = useStore(exploration.store);
  const isPlan = !known.some(({ name }) => name === last?.request.protocol);
  const { protocol, kind } = isPlan ? draft : last!.request;
  const general = known.find(({ name }) => name === protocol)?.plugin ?? null;
  const plugin = useMemo(() => (general && kind === 'explore' ? pluginForSearch(general) : general), [general, kind]);
  return { job: isPlan ? plugin && plannedJob(plugin, draft) : last, plugin, isPlan };
}

function livenessIn({ forever }: Job): LivenessResult | null {
  return forever === null || forever === 'asking' || 'why' in forever ? null : forever;
}

/** What the headline rests on. */
function Evidence({ job, plugin, view, told }: JobProps & { readonly view: View; readonly told: Told }) {
  const { schedule, forever, length, graph: strings } = useStrings(exploreStrings);
  const { graph, finding } = job;
  if (view === 'graph' && graph !== null) {
    if (graph !== 'drawing' && !('why' in graph)) return <StateGraph graph={graph} plugin={plugin} />;
    return (
      <p className={tool.row} role="status">
        {graph === 'drawing' ? strings.drawing : strings.failed(graph.why)}
      </p>
    );
  }
  const endless = livenessIn(job);
  if (view === 'liveness' && endless?.trace)
    return (
      <Schedule told={told} title={schedule.title} note={forever.length(endless.stem.length, endless.loop.length)} />
    );
  if (finding === null || view === 'liveness') return <Scope job={job} plugin={plugin} />;
  if (foundShortest(job)) return <Schedule told={told} title={schedule.shortest} note={schedule.noShorter} />;
  const outcome = finding.isUnshrunk ? schedule.notShrunk : schedule.maybeShorter;
  const note = finding.shrinking ? length(finding.events, finding.choices) : outcome;
  return <Schedule told={told} title={schedule.title} note={note} />;
}

/** The further questions about a model. The button of the one on screen leads back. */
function listActions({ job, plugin }: JobProps, strings: ExplorePageStrings, view: View, show: (view: View) => void) {
  const { figures } = job;
  if (figures.kind === 'fuzz' || isActive(job)) return [];
  const offer = (target: View, label: string, icon: ToolAction['icon'], compute: () => unknown): ToolAction => {
    const run = (): void => {
      show(target);
      compute();
    };
    return view === target
      ? { label: strings.back, short: strings.result, icon: ArrowLeft, run: () => show('search') }
      : { label, icon, run };
  };
  // Without a goal, every run would count as a failure.
  const hasGoal = plugin.properties.some(({ kind }) => kind === 'sometimes');
  const liveness = offer(
    'liveness',
    strings.forever.ask,
    Endlessly,
    () => livenessIn(job) ?? exploration.checkLiveness(),
  );
  const graph = offer('graph', strings.graph.draw, Share2, () => exploration.draw());
  return [...(hasGoal ? [liveness] : []), ...(figures.complete && figures.distinct <= DRAWABLE ? [graph] : [])];
}

function listDrawers({ job, plugin }: JobProps, strings: ExplorePageStrings): readonly ToolDrawer[] {
  const states = new Set(jobResults(plugin, job).map(({ state }) => state));
  const harm = states.has('violated') ? 'bad' : states.has('failed-not-guaranteed') ? 'warn' : undefined;
  const isProven = job.figures.kind === 'explore' && job.figures.complete;
  return [
    { id: 'figures', label: strings.figures.title, icon: Gauge, content: <Statistics job={job} /> },
    { id: 'coverage', label: strings.coverage, icon: ListChecks, content: <Coverage job={job} plugin={plugin} /> },
    {
      id: 'properties',
      label: strings.properties,
      icon: harm ? ShieldAlert : ShieldCheck,
      tone: harm ?? (isProven ? 'good' : undefined),
      content: <PropertyList job={job} plugin={plugin} />,
    },
  ];
}
