import OpenAI from 'openai';
import { serve } from '../../shared/serve.mjs';

const openai = new OpenAI({ apiKey: 'unused' });

serve(async () => {
  let text = '';
  for await (const chunk of await openai.chat.completions.create({ model: 'any', messages: [], stream: true }))
    text += chunk.choices[0].delta.content;
  return text;
});
