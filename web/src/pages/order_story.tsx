import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {StoryLine} from "../api/types";
import {counted, time} from "../format";
import type {Tone} from "../parts/badges";

/** More would make the page slow to answer a click. No other line is ever left out. */
const FILLS_SHOWN = 100;

const TONES: Record<StoryLine["step"], Tone> = {
  sent: "quiet",
  taken: "good",
  changed: "quiet",
  filled: "good",
  ended: "quiet",
};

export function OrderStory({story}: {story: StoryLine[]}): VNode {
  const hidden = new Set(story.filter(({step}) => step === "filled").slice(0, -FILLS_SHOWN));
  // The end of an attempt is bad news only if another had to follow.
  const lastSent = story.findLastIndex(({step}) => step === "sent");
  const replaced = new Set(story.filter(({step}, place) => step === "ended" && place < lastSent));
  return (
    <>
      <h3>History, UTC</h3>
      {hidden.size > 0 && <p class="muted">This list leaves out its first {counted(hidden.size, "fill")}.</p>}
      <ol class="timeline">
        {story
          .filter((line) => !hidden.has(line))
          .map((line, place) => (
            <li key={place} class={`tone-${replaced.has(line) ? "warn" : TONES[line.step]}`}>
              <time>{time(line.at_ms, stream.now)}</time>
              {line.text}
            </li>
          ))}
      </ol>
    </>
  );
}
