import { lazyPart } from '#ui/shared/loading/lazy.tsx';

export const RemarkBand = lazyPart(async () => (await import('./RemarkBand.tsx')).RemarkBand);
