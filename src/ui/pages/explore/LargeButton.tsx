import controls from '#ui/shared/theme/controls.module.css';
import tool from '#ui/shared/tool/tool.module.css';
import type { ToolAction } from '#ui/shared/tool/Toolbar.tsx';

export function LargeButton({
  icon: Icon,
  label,
  run,
  disabled,
  isPrimary,
}: ToolAction & { readonly isPrimary?: boolean }) {
  return (
    <button
      type="button"
      className={`${isPrimary ? controls.primary : controls.button} ${tool.large}`}
      disabled={disabled}
      // The second click of a double click must not stop the search that the first one has started.
      onClick={({ detail }) => detail > 1 || run()}
    >
      <Icon size={16} aria-hidden />
      {label}
    </button>
  );
}
