/** What all kinds of panels have. */
export interface PanelBase {
  readonly id: string;
  readonly title: string;
  /** Panels of one tab stand under each other. Without it a panel has a tab of its own, and all tables share one. */
  readonly tab?: string;
}
