openapi: 3.0.0
info: { title: Words, version: '1' }
paths:
  /word:
    get:
      responses:
        '200':
          description: A word.
          content:
            text/plain:
              schema: { type: string, example: fine }
