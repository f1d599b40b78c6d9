import type { Founders } from '#model/start.ts';
import { CIRCLE, positionOf, tokensOf } from '#protocols/ring/node/routes.ts';
import { RING_SETTINGS } from '#protocols/ring/node/settings.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';

/** A ring whose positions are given is spread evenly again. Each spare server halves an arc. */
export const ringFounders: Founders = {
  listedIn: ({ config, servers }) =>
    config['positions'] && !config['members'] ? servers : [...new Set(splitList(config['members']))],
  resize(config, servers, size) {
    const placeOf = (index: number): number =>
      index < size ? index : ((index + 1) % size) + 0.5 ** Math.floor(index / size);
    const positions = servers.map((id, index) => `${id}:${Math.round((360 * placeOf(index)) / size)}`).join(' ');
    return { ...config, members: servers.slice(0, size).join(' '), ...(config['positions'] ? { positions } : {}) };
  },
  /** One token per server can keep the preference list of only one key, so a run with several keeps its virtual nodes. */
  arrange({ config, servers, plan, disks }) {
    const commands = plan.flatMap(([, choice]) => (choice.type === 'request' ? [choice.command] : []));
    const keys = new Set(commands.flatMap((command) => /^(?:put|get|delete) (\S+)/.exec(command)?.[1] ?? []));
    if (keys.size > 1 || Object.keys(disks).length > 0) return config;
    const start = positionOf([...keys][0] ?? 'x');
    const defaults = Object.fromEntries(RING_SETTINGS.map(({ key, value }) => [key, value]));
    const env = { servers, config: { ...defaults, ...config } };
    const distanceTo = (node: string): number =>
      Math.min(...tokensOf(env, node).map((token) => (token - start + CIRCLE) % CIRCLE));
    const positions = servers
      .toSorted((a, b) => distanceTo(a) - distanceTo(b))
      .map((id, index) => `${id}:${Math.round(360 * (start / CIRCLE + (index + 0.5) / servers.length)) % 360}`);
    return { ...config, tokens: 1, positions: positions.join(' ') };
  },
};
