/** Lets the user choose generated keys, paste their own, or start an exercise. */
import { useId, useMemo } from 'react';
import { useStore } from 'zustand';
import { EXERCISE_PLAN } from '#app/tool-pages/placement/examples.ts';
import { enterKeys, keepOwnKeys, latestOwnKeys, showOwnKeys } from '#app/tool-pages/placement/own-keys.ts';
import { changePlan, openPlan, placement } from '#app/tool-pages/placement/placement-store.ts';
import { readKeyList } from '#placement/key-list.ts';
import { givenRingOf, type KeyPlan } from '#placement/lab/keys.ts';
import { PLAN_LIMITS } from '#placement/lab/plan.ts';
import { useRefusedInput } from '#ui/shared/dialog/refused-input.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { Select } from '#ui/shared/theme/Select.tsx';
import page from '#ui/shared/page/page.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { ValidNumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { Field } from '#ui/shared/tool/Panel.tsx';
import { placementViewStrings } from './strings/en.ts';

const KINDS = ['uniform', 'sequential', 'padded', 'zipf', 'pasted'] as const satisfies readonly KeyPlan['kind'][];

const countOf = (keys: KeyPlan): number => (keys.kind === 'pasted' ? keys.keys.length : keys.count);

export function KeyChoice({ showsAll }: { readonly showsAll: boolean }) {
  const strings = useStrings(placementViewStrings).keys;
  const keys = useStore(placement, ({ plan }) => plan.keys);
  const shown = givenRingOf(keys) ? 'given' : keys.kind;
  const turn = (kind: typeof shown): void => {
    keepOwnKeys();
    if (kind === 'given') openPlan(EXERCISE_PLAN);
    else if (kind === 'pasted') showOwnKeys();
    else changePlan({ keys: ofKind(kind, keys) });
  };
  return (
    <>
      <Field label={strings.title}>
        <Select
          value={shown}
          options={[
            ...KINDS.map(
              (kind) =>
                [
                  kind,
                  strings.kinds[kind](countOf(kind === keys.kind || kind === 'pasted' ? keys : ofKind(kind, keys))),
                ] as const,
            ),
            ['given', strings.given],
          ]}
          onChange={turn}
        />
      </Field>
      {keys.kind === 'pasted' && !keys.ring && <Pasted />}
      {keys.kind !== 'pasted' && showsAll && <GeneratedKeys keys={keys} />}
    </>
  );
}

/** Returns a key plan of the given kind with about as many keys as the current one. */
function ofKind(kind: Exclude<KeyPlan['kind'], 'pasted'>, keys: KeyPlan): KeyPlan {
  const count = Math.max(countOf(keys), 1_000);
  const seed = keys.kind === 'pasted' ? 1 : keys.seed;
  if (kind !== 'zipf') return { kind, count, seed };
  return { kind, count, seed, distinct: Math.max(2, Math.round(count / 4)), exponent: 1.1 };
}

function GeneratedKeys({ keys }: { readonly keys: Exclude<KeyPlan, { readonly kind: 'pasted' }> }) {
  const strings = useStrings(placementViewStrings).keys;
  return (
    <>
      <Field label={strings.count}>
        <ValidNumberInput
          value={keys.count}
          min={1}
          max={PLAN_LIMITS.keys}
          onChange={(next) => changePlan({ keys: { ...keys, count: next } })}
        />
      </Field>
      {(keys.kind === 'uniform' || keys.kind === 'zipf') && (
        <Field label={strings.seed}>
          <ValidNumberInput
            value={keys.seed}
            min={0}
            max={1_000_000_000}
            onChange={(next) => changePlan({ keys: { ...keys, seed: next } })}
          />
        </Field>
      )}
      {keys.kind === 'zipf' && (
        <>
          <Field label={strings.distinct}>
            <ValidNumberInput
              value={keys.distinct}
              min={1}
              max={PLAN_LIMITS.keys}
              onChange={(distinct) => changePlan({ keys: { ...keys, distinct } })}
            />
          </Field>
          <Field label={strings.exponent}>
            <ValidNumberInput
              value={keys.exponent}
              min={0}
              max={4}
              step={0.1}
              onChange={(exponent) => changePlan({ keys: { ...keys, exponent } })}
            />
          </Field>
        </>
      )}
    </>
  );
}

function Pasted() {
  const strings = useStrings(placementViewStrings).keys;
  const plan = useStore(placement, (state) => state.plan);
  const ownKeys = useStore(placement, (state) => state.ownKeys);
  const text = useMemo(() => latestOwnKeys({ plan, ownKeys })?.text ?? '', [plan, ownKeys]);
  const count = useMemo(() => readKeyList(text).length, [text]);
  const hint = useId();
  useRefusedInput(count === 0 ? 'empty' : null);
  return (
    <div className={page.field}>
      <label className={page.field}>
        {strings.pasted}
        <textarea
          className={controls.field}
          rows={3}
          spellCheck={false}
          autoCapitalize="off"
          placeholder={strings.pastedHint}
          aria-describedby={hint}
          value={text}
          onChange={({ target }) => enterKeys(target.value)}
        />
      </label>
      <span id={hint}>{strings.privacy}</span>
      {count > PLAN_LIMITS.keys && <small role="alert">{strings.tooMany(PLAN_LIMITS.keys)}</small>}
    </div>
  );
}
