/** The entries that depend on what is on screen. They are rebuilt each time the search opens. */
import { activeLab } from '#app/play/compare/comparison-status.ts';
import { nodeFaults } from '#app/play/faults/faults.ts';
import { faultsOfSites, sitesOn } from '#app/play/faults/site-faults.ts';
import type { TypedLine } from '#app/play/faults/typed-line.ts';
import { requestIn } from '#app/play/requests/from-line.ts';
import { sendTyped } from '#app/play/requests/send.ts';
import type { Capabilities } from '#app/play/stepping/capabilities.ts';
import { serversOnStage } from '#app/plugins/plugin-view.ts';
import { clientsOf, isAttached } from '#app/run/branch.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { withLabel } from '#base/prose.ts';
import { nodesOf } from '#model/choice-nodes.ts';
import type { Language } from '#model/language.ts';
import { print } from '#model/text.ts';
import { openRunDialog, returnToRun } from '#ui/pages/tools/open-run-dialog.ts';
import { toolsStrings } from '#ui/pages/tools/strings/en.ts';
import { commands, isAvailable, worksOnPage } from '#ui/root/commands/commands.ts';
import { routes } from '#ui/root/routes.ts';
import { shellStrings } from '#ui/root/strings/en.ts';
import { perform } from '#ui/run/faults/perform.ts';
import { faultStrings } from '#ui/run/faults/strings/en.ts';
import { faultLabel } from '#ui/run/faults/target.ts';
import { shownKey } from '#ui/shared/command.ts';
import { createEntry, type Entry } from './entry.ts';
import { propertyEntries } from './protocol-entries.ts';
import { searchStrings } from './strings/en.ts';

/** People arrive with a cluster in mind, so these commands are also offered on pages that cover the run. */
const STARTING_POINTS: ReadonlySet<string> = new Set(['cluster', 'survive']);

export function runEntries(state: LabState, can: Capabilities): readonly Entry[] {
  const { language, plugin } = state;
  return [
    ...commandEntries(state, can),
    ...themeEntries(language),
    ...(state.page === null ? faultEntries(state) : []),
    // The plugin of attached programs is not listed, and its properties depend on the workload.
    ...(isAttached(state) ? propertyEntries(plugin, language) : state.embedded ? [] : dialogToolEntries(language)),
  ];
}

function commandEntries(state: LabState, can: Capabilities): readonly Entry[] {
  const { language } = state;
  const descriptions: { readonly [path: string]: string | undefined } = {
    ...toolsStrings[language].pages,
    ...searchStrings[language].pages,
  };
  return commands
    .filter((command) => command.id !== 'palette' && isAvailable(command, state, can))
    .filter(({ id }) => id !== 'compare' || state.embedded) // Elsewhere it is listed as a tool.
    .flatMap(({ id, label, keys: [key] = [], run }) => {
      const route = routes.find(({ name }) => name === id);
      const needsRun = route === undefined && !worksOnPage({ id }, state);
      if (needsRun && !STARTING_POINTS.has(id)) return [];
      const kind =
        route === undefined ? 'command' : route.section === 'tools' && route.path !== 'tools' ? 'tool' : 'page';
      return createEntry(language, kind, route === undefined ? id : route.path.replace('tools/', '') || 'home', {
        title: label[language],
        description: route === undefined ? '' : (descriptions[route.path.replace('tools/', '') || 'home'] ?? ''),
        ...(key !== undefined && state.page === null && { shortcut: shownKey(shellStrings[language], key) }),
        opens: needsRun ? (lab) => void returnToRun(lab).then(() => run(lab)) : run,
      });
    });
}

function themeEntries(language: Language): readonly Entry[] {
  return (['light', 'dark', 'system'] as const).map((theme) =>
    createEntry(language, 'command', `theme-${theme}`, {
      title: searchStrings[language].themes[theme],
      opens: (lab) => lab.setPreferences({ theme }),
    }),
  );
}

function dialogToolEntries(language: Language): readonly Entry[] {
  return (['compare', 'exercise'] as const).map((type) => {
    const { title, text } = toolsStrings[language].dialogs[type];
    const opens: Entry['opens'] = (lab) => void openRunDialog(lab, { type });
    return createEntry(language, 'tool', type, { title, description: text, opens });
  });
}

/**
 * The faults of each site and node. They have a low weight, because “crash” is more often a topic than a command. Typing a
 * node's name finds them.
 */
function faultEntries(state: LabState): readonly Entry[] {
  const { branch, language } = state;
  const nodes = [...serversOnStage(branch, momentOf(state).world), ...clientsOf(branch)];
  return [
    ...sitesOn(state).map((site) => [site, faultsOfSites(state, [site])] as const),
    ...nodes.map((node) => [node, nodeFaults(state, node)] as const),
  ].flatMap(([node, faults]) =>
    faults
      .filter(({ refused }) => refused === null)
      .map((fault, index) => ({
        ...createEntry(language, 'command', `${node} ${fault.id}`, {
          title: fault.text?.label ?? withLabel(node, faultLabel(faultStrings[language], fault)),
          weight: 0.75,
          opens: (lab) => perform(lab, fault),
        }),
        // All of a node's requests or operator commands have the same fault id.
        id: `command:${node} ${fault.id} ${index}`,
      })),
  );
}

/** The entry that carries out a typed plan line, such as `crash n2`. */
export function planLineEntry(line: TypedLine, typed: string, language: Language): Entry {
  const { choice, at, warning = '' } = line;
  const strings = searchStrings[language];
  // The links of a later `reconnect` are not known yet.
  const isReconnect = choice.type === 'mend' && choice.keepsCuts;
  const action = isReconnect ? `reconnect ${[...new Set(nodesOf(choice))].join()}` : print(choice);
  return createEntry(language, 'command', 'plan-line', {
    title: at === null ? strings.now(action) : strings.at(at, action),
    description: warning,
    opens: (lab) => {
      lab.closePage();
      const active = activeLab(lab);
      const request = requestIn(active, line, typed);
      if (request === null) void active.choose(choice, at ?? undefined);
      else void sendTyped(active, request);
    },
  });
}
