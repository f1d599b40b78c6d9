/** English strings for the property that every request succeeds. */
import type { RequestOutcome } from '#model/load/load.ts';
import type { Params } from '#model/protocol.ts';
import { propertyTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { FailedRequest } from '#protocols/shared/load/verify/properties.ts';

const ENDINGS: { readonly [outcome in RequestOutcome]: string } = {
  ok: 'succeeded',
  refused: 'was refused',
  failed: 'ended with an error',
  unknown: 'timed out',
};

const describe = ({ id, outcome }: FailedRequest): string => `Request ${id} ${ENDINGS[outcome]}.`;

export const successEnglish = {
  properties: propertyTexts<{ RequestsSucceed: FailedRequest }>(
    {
      RequestsSucceed: `Requests succeed
      Every request of a user ends with a successful response, if necessary after retries.`,
    },
    { RequestsSucceed: describe },
  ),
  failures: {
    RequestsSucceed: {
      what: (params: Params) => describe(params as FailedRequest),
      guarantee: 'that every request succeeds',
    },
  },
};
