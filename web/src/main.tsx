import "uplot/dist/uPlot.min.css";
import "./style/theme.css";
import "./style/page.css";
import "./style/parts.css";
import "./style/tables.css";
import "./style/details.css";
import "./style/map.css";
import "./style/proxies.css";
import "./style/strategies.css";
import "./style/risk.css";
import "./style/supervision.css";
import "./style/tree_picture.css";
import {render} from "preact";
import {redeemLink, rememberView} from "./api/login";
import {stream} from "./api/stream";
import {App} from "./app";
import {applyTheme} from "./theme";

function draw(): void {
  applyTheme();
  if (stream.needsToken) rememberView(location.hash);
  render(<App />, document.getElementById("app") as HTMLElement);
}

/** A login link may also be opened in a tab that already shows the page. */
async function onAddressChange({oldURL}: HashChangeEvent): Promise<void> {
  if (location.hash.startsWith("#login=")) {
    rememberView(new URL(oldURL).hash);
    stream.notice = await redeemLink();
    stream.reconnect();
  }
  draw();
}

applyTheme();
stream.onChange = draw;
stream.notice = await redeemLink();
stream.start();
addEventListener("hashchange", onAddressChange);
draw();
