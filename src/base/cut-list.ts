/** Shortens a list for display, and marks where items are left out. */

export function firstItems(items: readonly string[], most: number): readonly string[] {
  return items.length > most ? [...items.slice(0, most), '…'] : items;
}

export function lastItems(items: readonly string[], most: number): readonly string[] {
  return items.length > most ? ['…', ...items.slice(-most)] : items;
}
