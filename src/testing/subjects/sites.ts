/** Five servers in three regions. The client is in Frankfurt. */
export const THREE_REGIONS = {
  servers: { Frankfurt: ['fra-1', 'fra-2'], Dublin: ['dub-1', 'dub-2'], Virginia: ['iad-1'] },
  roundTrips: { 'Frankfurt-Dublin': '25ms', 'Frankfurt-Virginia': '90ms', 'Dublin-Virginia': '70ms' },
} as const;
