import { rulesOffStrings } from '#app/narration/rules/strings/en.ts';
import type { Guide, Task } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';

/** Names the rule under each task that switches one, unless the task's own sentence does. */
export function withRuleHints(guide: Guide, plugin: ProtocolPlugin, language: Language): Guide {
  const withHint = (task: Task): Task => {
    const [, id = ''] = /^rule (\S+)/.exec(task.solution) ?? [];
    const title = plugin.strings[language].rules[id]?.title;
    if (title === undefined || task.ask.includes(title)) return task;
    return { hint: rulesOffStrings[language].inTask(title), ...task };
  };
  return { ...guide, tasks: guide.tasks.map(withHint) };
}
