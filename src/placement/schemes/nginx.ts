/** nginx's `hash KEY consistent` as a placement scheme. */
import { HASHES } from '#placement/hashes/hashes.ts';
import type { Scheme } from '#placement/placement.ts';
import { nginxCircle } from './nginx-circle.ts';
import { RingPlacement } from './ring-placement.ts';

export const nginx: Scheme = {
  id: 'nginx',
  source: 'nginx, ngx_http_upstream_init_chash',
  shape: 'ring',
  weights: true,
  leaves: 'any',
  onFailure: 'skip',
  settings: [],
  build(members, settings) {
    return new RingPlacement({
      scheme: nginx,
      members,
      settings,
      hash: HASHES.get('crc32')!,
      circle: nginxCircle(members),
    });
  },
};
