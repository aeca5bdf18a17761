<template>Links</template>
