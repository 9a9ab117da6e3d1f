import { onContentUpdated, type Theme } from "vitepress";
import DefaultTheme, { VPHomeFeatures, VPHomeHero } from "vitepress/theme";
import { h } from "vue";
import "./style.css";

/**
 * Scrolls the sidebar to the current page. It is taller than the screen, and the default theme leaves it at
 * the top.
 */
function revealCurrentPage(): void {
  const sidebar = document.querySelector(".VPSidebar");
  const link = sidebar?.querySelector(".is-active > .item");
  if (!sidebar || !link) return;
  const { top, bottom } = link.getBoundingClientRect();
  const headerHeight = document.querySelector(".VPNavBar")?.clientHeight ?? 0;
  if (top < headerHeight || bottom > innerHeight) sidebar.scrollBy(0, top - innerHeight / 2);
}

const theme: Theme = {
  extends: DefaultTheme,
  setup() {
    onContentUpdated(() => requestAnimationFrame(revealCurrentPage));
  },
  enhanceApp({ app }) {
    // The stock home layout has no main landmark, which screen readers use to skip the menu.
    app.component("home", () => h("main", { class: "VPHome" }, [h(VPHomeHero), h(VPHomeFeatures)]));
  },
};

export default theme;
