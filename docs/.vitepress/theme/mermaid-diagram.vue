<script>
// Mermaid's own bundle is copied as it is, which is much faster than bundling its sources.
import mermaidUrl from 'mermaid/dist/mermaid.min.js?url';

let loading;
let diagramCount = 0;

function loadMermaid() {
  loading ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: mermaidUrl, onload, onerror }));
  });
  return loading;
}
</script>

<script setup>
import { useData } from 'vitepress';
import { onMounted, ref, watch } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const svg = ref('');

async function draw() {
  await loadMermaid();
  window.mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' });
  diagramCount += 1;
  const diagram = await window.mermaid.render(`diagram-${diagramCount}`, props.source);
  svg.value = diagram.svg;
}

onMounted(draw);
watch(isDark, draw);
</script>

<template>
  <div class="diagram" v-html="svg" />
</template>
