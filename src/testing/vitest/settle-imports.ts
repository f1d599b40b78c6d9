/** Test files share their modules. One that is still loading when a file ends would stay broken for all later files. */
import { afterAll, vi } from 'vitest';

afterAll(() => vi.dynamicImportSettled());
