/** The menu beside Play: how long it rests on each round, or whether it plays continuously. */
import { Check, ChevronDown, FastForward } from 'lucide-react';
import { playRateOf } from '#app/play/stepping/play-rate.ts';
import { PLAY_RATES, type PlayRate } from '#app/screen/screen.ts';
import { withLabel } from '#base/prose.ts';
import { narrationStrings } from '#ui/root/narration/strings/en.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { MenuButton } from '#ui/shared/menus/MenuButton.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './bar.module.css';

export function PlayRateMenu() {
  const controller = useController();
  const strings = useStrings(narrationStrings);
  const rate = useControl(playRateOf);
  if (!useControl(({ can, isIntroducing }) => can.playByRound && !isIntroducing)) return null;
  const nameOf = (one: PlayRate): string => (one === 'continuous' ? strings.continuous : `${one === 0.5 ? '½' : one}×`);
  const label = withLabel(strings.speed, nameOf(rate));
  return (
    <MenuButton
      className={`${controls.plain} ${styles.rate}`}
      aria-label={label}
      title={label}
      popup={(Menu) => (
        <Menu.StandardPopup side="top">
          <Menu.RadioGroup value={rate} onValueChange={(one: PlayRate) => controller.choosePlayRate(one)}>
            {PLAY_RATES.map((one) => (
              <Menu.RadioItem key={one} value={one} className={controls.item} closeOnClick>
                <Check size={14} visibility={one === rate ? undefined : 'hidden'} aria-hidden />
                {nameOf(one)}
              </Menu.RadioItem>
            ))}
          </Menu.RadioGroup>
        </Menu.StandardPopup>
      )}
    >
      {rate === 'continuous' ? <FastForward size={15} aria-hidden /> : nameOf(rate)}
      <ChevronDown size={13} aria-hidden />
    </MenuButton>
  );
}
