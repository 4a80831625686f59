; made from 17ebb5367e9b6c6b6c39a5afbe5b70a89db5a27caec4285f6894a75cb168ac46
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @run(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %58
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %10, 64
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %16, label %15
15:
  store i64 2, ptr %4, align 8
  br label %58
16:
  %17 = shl nsw i64 %1, 6
  %18 = add i64 %0, 2097688
  %19 = add i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add nsw i64 %21, 1
  store i64 %22, ptr %20, align 8
  %23 = add i64 %10, 136
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = shl i64 %1, 3
  %27 = add i64 %25, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %29, 0
  br i1 %33, label %52, label %34
34:
  %35 = add i64 %0, 120
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %32, %37
  br i1 %38, label %39, label %52
39:
  %40 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %41 = ptrtoint ptr %40 to i64
  %42 = add i64 %0, 128
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp slt i64 %44, %41
  br i1 %45, label %46, label %52
46:
  %47 = inttoptr i64 %29 to ptr
  %48 = tail call i64 %47(i64 %0)
  %49 = load i64, ptr %4, align 8
  %50 = icmp eq i64 %49, 1
  br i1 %50, label %51, label %58
51:
  store i64 %32, ptr %31, align 8
  br label %52
52:
  store i64 2, ptr %4, align 8
  %53 = add i64 %10, 152
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %1)
  br label %58
58:
  %59 = phi i64 [ %57, %52 ], [ 0, %15 ], [ 0, %2 ], [ %48, %46 ]
  ret i64 %59
}
define i64 @remember(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp eq i64 %2, 0
  br i1 %8, label %9, label %38
9:
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 144
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = shl i64 %1, 3
  %17 = add i64 %15, %16
  %18 = inttoptr i64 %17 to ptr
  %19 = load atomic i64, ptr %18 acquire, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %32
21:
  %22 = add i64 %0, 88
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %24 to ptr
  %26 = tail call i64 %25(i64 %0, i64 %1)
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %339
31:
  store atomic i64 %26, ptr %18 release, align 8
  br label %32
32:
  %33 = phi i64 [ %26, %31 ], [ %19, %9 ]
  %34 = add nsw i64 %0, 2097664
  %35 = shl nsw i64 %1, 6
  %36 = add nsw i64 %34, %35
  %37 = inttoptr i64 %36 to ptr
  store i64 %33, ptr %37, align 8
  br label %339
38:
  %39 = add nsw i64 %0, 2097664
  %40 = shl nsw i64 %1, 6
  %41 = add nsw i64 %39, %40
  %42 = add i64 %41, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = and i64 %44, 63
  %46 = icmp eq i64 %45, 63
  br i1 %46, label %47, label %67
47:
  %48 = add i64 %0, 32
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 112
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %50, 120
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %0, 160
  %58 = inttoptr i64 %53 to ptr
  %59 = tail call i64 %58(i64 %56, i64 %57)
  %60 = inttoptr i64 %57 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = mul nsw i64 %61, 1000000000
  %63 = add i64 %0, 168
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = add nsw i64 %62, %65
  br label %67
67:
  %68 = phi i64 [ %66, %47 ], [ 0, %38 ]
  %69 = add i64 %0, 40
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %73, label %339
73:
  %74 = add i64 %0, 32
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %76, 64
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %82, label %81
81:
  store i64 2, ptr %70, align 8
  br label %339
82:
  %83 = add i64 %41, 24
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add nsw i64 %85, 1
  store i64 %86, ptr %84, align 8
  %87 = add i64 %76, 136
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = shl i64 %1, 3
  %91 = add i64 %89, %90
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %0, 48
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %93, 0
  br i1 %97, label %116, label %98
98:
  %99 = add i64 %0, 120
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = icmp slt i64 %96, %101
  br i1 %102, label %103, label %116
103:
  %104 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %105 = ptrtoint ptr %104 to i64
  %106 = add i64 %0, 128
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = icmp slt i64 %108, %105
  br i1 %109, label %110, label %116
110:
  %111 = inttoptr i64 %93 to ptr
  %112 = tail call i64 %111(i64 %0)
  %113 = load i64, ptr %70, align 8
  %114 = icmp eq i64 %113, 1
  br i1 %114, label %115, label %313
115:
  store i64 %96, ptr %95, align 8
  br label %116
116:
  store i64 2, ptr %70, align 8
  %117 = add i64 %76, 152
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = inttoptr i64 %119 to ptr
  %121 = tail call i64 %120(i64 %0, i64 %1)
  %122 = load i64, ptr %70, align 8
  br label %313
123:
  %124 = icmp eq i64 %68, 0
  br i1 %124, label %149, label %125
125:
  %126 = load i64, ptr %75, align 8
  %127 = add i64 %126, 112
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = add i64 %126, 120
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = add i64 %0, 160
  %134 = inttoptr i64 %129 to ptr
  %135 = tail call i64 %134(i64 %132, i64 %133)
  %136 = inttoptr i64 %133 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = mul nsw i64 %137, 1000000000
  %139 = add i64 %0, 168
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = sub i64 %141, %68
  %143 = add i64 %142, %138
  %144 = tail call i64 @llvm.smin.i64(i64 %143, i64 20000)
  %145 = add i64 %41, 48
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = add nsw i64 %144, %147
  store i64 %148, ptr %146, align 8
  br label %149
149:
  %150 = load i64, ptr %43, align 8
  %151 = add nsw i64 %150, 1
  store i64 %151, ptr %43, align 8
  %152 = shl i64 %2, 3
  %153 = mul i64 %151, %152
  %154 = add i64 %41, 8
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = shl nsw i64 %156, 1
  %158 = icmp sgt i64 %153, %157
  br i1 %158, label %159, label %250
159:
  %160 = load i64, ptr %75, align 8
  %161 = inttoptr i64 %41 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add nsw i64 %156, %152
  %164 = icmp eq i64 %162, 0
  br i1 %164, label %165, label %201
165:
  %166 = phi i64 [ 64, %159 ], [ %210, %201 ]
  %167 = mul nsw i64 %166, %152
  %168 = add i64 %41, 40
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl nsw i64 %170, 5
  %172 = add i64 %41, 48
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = shl nsw i64 %174, 6
  %176 = icmp eq i64 %151, 0
  br i1 %176, label %215, label %211
177:
  %178 = add i64 %0, 144
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = icmp sgt i64 %235, %180
  br i1 %181, label %247, label %182
182:
  store i64 %235, ptr %228, align 8
  %183 = add i64 %0, 152
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = add i64 %185, %234
  store i64 %186, ptr %184, align 8
  store i64 %233, ptr %161, align 8
  %187 = sub nsw i64 %167, %152
  store i64 %187, ptr %155, align 8
  %188 = icmp sgt i64 %163, 65535
  br i1 %188, label %189, label %247
189:
  %190 = add i64 %160, 96
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = add nsw i64 %162, %0
  %194 = add i64 %160, 104
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = inttoptr i64 %192 to ptr
  %198 = tail call i64 %197(i64 %193, i64 %163, i64 %196)
  %199 = load i64, ptr %184, align 8
  %200 = sub nsw i64 %199, %163
  store i64 %200, ptr %184, align 8
  br label %247
201:
  %202 = shl nsw i64 %163, 2
  %203 = sdiv i64 %202, %152
  %204 = srem i64 %202, %152
  %205 = xor i64 %204, %152
  %206 = icmp slt i64 %205, 0
  %207 = icmp ne i64 %204, 0
  %208 = and i1 %207, %206
  %209 = sext i1 %208 to i64
  %210 = add i64 %203, %209
  br label %165
211:
  %212 = icmp ne i64 %174, -144115188075855872
  %213 = icmp ne i64 %151, -1
  %214 = or i1 %213, %212
  br i1 %214, label %238, label %215
215:
  %216 = phi i64 [ 0, %165 ], [ %246, %238 ], [ 0, %211 ]
  %217 = mul nsw i64 %171, %216
  %218 = icmp slt i64 %167, 131073
  %219 = icmp slt i64 %167, 1048577
  %220 = select i1 %219, i64 40, i64 150
  %221 = select i1 %218, i64 8, i64 %220
  %222 = mul nsw i64 %221, %151
  %223 = icmp slt i64 %217, %222
  %224 = icmp sgt i64 %166, 1024
  %225 = select i1 %223, i1 %224, i1 false
  store i64 0, ptr %43, align 8
  store i64 0, ptr %169, align 8
  store i64 0, ptr %173, align 8
  %226 = tail call i64 @llvm.smin.i64(i64 %167, i64 65536)
  %227 = add i64 %0, 136
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = add i64 %226, -1
  %231 = add i64 %230, %229
  %232 = sub i64 0, %226
  %233 = and i64 %231, %232
  %234 = add i64 %167, %166
  %235 = add i64 %233, %234
  %236 = icmp sgt i64 %166, 4194304
  %237 = select i1 %225, i1 true, i1 %236
  br i1 %237, label %247, label %177
238:
  %239 = sdiv i64 %175, %151
  %240 = srem i64 %175, %151
  %241 = xor i64 %240, %151
  %242 = icmp slt i64 %241, 0
  %243 = icmp ne i64 %240, 0
  %244 = and i1 %243, %242
  %245 = sext i1 %244 to i64
  %246 = add i64 %239, %245
  br label %215
247:
  %248 = load i64, ptr %161, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %339, label %250
250:
  %251 = icmp eq i64 %2, 4
  %252 = xor i64 %3, -7046029254386353131
  %253 = zext i64 %252 to i128
  %254 = xor i64 %4, -2960836687051489901
  %255 = zext i64 %254 to i128
  %256 = mul nuw i128 %255, %253
  br i1 %251, label %317, label %328
257:
  %258 = phi i64 [ %331, %328 ], [ %327, %317 ]
  %259 = and i64 %258, 8935141660703064064
  %260 = icmp eq i64 %259, 0
  %261 = load i64, ptr %155, align 8
  br i1 %260, label %264, label %262
262:
  %263 = inttoptr i64 %41 to ptr
  br label %332
264:
  %265 = add nsw i64 %261, %152
  %266 = inttoptr i64 %41 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = ashr i64 %258, 32
  %269 = shl nsw i64 %2, 5
  %270 = sdiv i64 %265, %269
  %271 = srem i64 %265, %269
  %272 = xor i64 %271, %269
  %273 = icmp slt i64 %272, 0
  %274 = icmp ne i64 %271, 0
  %275 = and i1 %274, %273
  %276 = sext i1 %275 to i64
  %277 = add i64 %270, 4611686018427387903
  %278 = add i64 %277, %276
  %279 = and i64 %278, %268
  %280 = shl i64 %279, 2
  %281 = add i64 %265, %0
  %282 = add i64 %281, %267
  %283 = add i64 %282, %280
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = trunc i64 %258 to i32
  %287 = icmp eq i32 %285, %286
  br i1 %287, label %288, label %293
288:
  %289 = add i64 %41, 40
  %290 = inttoptr i64 %289 to ptr
  %291 = load i64, ptr %290, align 8
  %292 = add nsw i64 %291, 1
  store i64 %292, ptr %290, align 8
  br label %293
293:
  store i32 %286, ptr %284, align 4
  %294 = load i64, ptr %155, align 8
  br label %332
295:
  %296 = add i64 %338, 8
  %297 = inttoptr i64 %296 to ptr
  store i64 %4, ptr %297, align 8
  %298 = add i64 %338, 16
  %299 = inttoptr i64 %298 to ptr
  store i64 %5, ptr %299, align 8
  %300 = add i64 %338, 24
  br label %304
301:
  %302 = add i64 %152, -8
  %303 = add i64 %302, %338
  br label %304
304:
  %305 = phi i64 [ %303, %301 ], [ %300, %295 ]
  %306 = phi i64 [ %4, %301 ], [ %6, %295 ]
  %307 = inttoptr i64 %305 to ptr
  store i64 %306, ptr %307, align 8
  %308 = inttoptr i64 %338 to ptr
  store i64 %3, ptr %308, align 8
  %309 = trunc i64 %315 to i32
  %310 = add i64 %152, -4
  %311 = add i64 %310, %338
  %312 = inttoptr i64 %311 to ptr
  store i32 %309, ptr %312, align 4
  br label %339
313:
  %314 = phi i64 [ %113, %110 ], [ %122, %116 ]
  %315 = phi i64 [ %112, %110 ], [ %121, %116 ]
  %316 = icmp eq i64 %314, 0
  br i1 %316, label %123, label %339
317:
  %318 = xor i64 %5, -6884282663029611473
  %319 = zext i64 %318 to i128
  %320 = xor i64 %6, -7046029254386353131
  %321 = zext i64 %320 to i128
  %322 = mul nuw i128 %321, %319
  %323 = xor i128 %322, %256
  %324 = lshr i128 %323, 64
  %325 = xor i128 %256, %324
  %326 = xor i128 %325, %322
  %327 = trunc i128 %326 to i64
  br label %257
328:
  %329 = lshr i128 %256, 64
  %330 = xor i128 %329, %256
  %331 = trunc i128 %330 to i64
  br label %257
332:
  %333 = phi ptr [ %263, %262 ], [ %266, %293 ]
  %334 = phi i64 [ %261, %262 ], [ %294, %293 ]
  %335 = load i64, ptr %333, align 8
  %336 = add nsw i64 %335, %0
  %337 = and i64 %334, %258
  %338 = add nsw i64 %336, %337
  br i1 %251, label %295, label %301
339:
  %340 = phi i64 [ %315, %247 ], [ %315, %304 ], [ 0, %313 ], [ 0, %67 ], [ 0, %81 ], [ %33, %32 ], [ 0, %21 ]
  ret i64 %340
}
define noundef i64 @emit(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %399
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 200
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 176
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 184
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 72
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 256
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 232
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %21
  store i64 %28, ptr %26, align 8
  %29 = add i64 %0, 80
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl i64 %31, 3
  %33 = add i64 %32, %24
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %21
  store i64 %36, ptr %34, align 8
  %37 = icmp eq i64 %12, 0
  br i1 %37, label %145, label %38
38:
  %39 = add i64 %9, 296
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %145, label %43
43:
  %44 = add i64 %9, 240
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp sgt i64 %46, 3
  br i1 %47, label %48, label %119
48:
  %49 = tail call i64 @llvm.usub.sat.i64(i64 %46, i64 12)
  %50 = icmp samesign ult i64 %46, 13
  br i1 %50, label %84, label %51
51:
  %52 = phi i64 [ %81, %51 ], [ 0, %48 ]
  %53 = phi i64 [ %82, %51 ], [ 0, %48 ]
  %54 = shl nsw i64 %53, 3
  %55 = add nsw i64 %54, %12
  %56 = add nsw i64 %54, %15
  %57 = inttoptr i64 %55 to ptr
  %58 = load <4 x i64>, ptr %57, align 8
  %59 = add i64 %55, 32
  %60 = inttoptr i64 %59 to ptr
  %61 = load <4 x i64>, ptr %60, align 8
  %62 = add i64 %55, 64
  %63 = inttoptr i64 %62 to ptr
  %64 = load <4 x i64>, ptr %63, align 8
  %65 = inttoptr i64 %56 to ptr
  %66 = load <4 x i64>, ptr %65, align 8
  %67 = add i64 %56, 32
  %68 = inttoptr i64 %67 to ptr
  %69 = load <4 x i64>, ptr %68, align 8
  %70 = add i64 %56, 64
  %71 = inttoptr i64 %70 to ptr
  %72 = load <4 x i64>, ptr %71, align 8
  %73 = icmp ne <4 x i64> %58, %66
  %74 = icmp ne <4 x i64> %61, %69
  %75 = or <4 x i1> %73, %74
  %76 = icmp ne <4 x i64> %64, %72
  %77 = or <4 x i1> %75, %76
  %78 = bitcast <4 x i1> %77 to i4
  %79 = icmp ne i4 %78, 0
  %80 = zext i1 %79 to i64
  %81 = or i64 %52, %80
  %82 = add nuw nsw i64 %53, 12
  %83 = icmp slt i64 %82, %49
  br i1 %83, label %51, label %84
84:
  %85 = phi i64 [ 0, %48 ], [ %81, %51 ]
  %86 = shl nsw i64 %49, 3
  %87 = add nsw i64 %86, %12
  %88 = add nsw i64 %86, %15
  %89 = sub nsw i64 %46, %49
  %90 = add nsw i64 %89, -4
  %91 = inttoptr i64 %87 to ptr
  %92 = load <4 x i64>, ptr %91, align 8
  %93 = shl i64 %90, 2
  %94 = and i64 %93, -8
  %95 = add i64 %94, %87
  %96 = inttoptr i64 %95 to ptr
  %97 = load <4 x i64>, ptr %96, align 8
  %98 = shl i64 %90, 3
  %99 = add i64 %98, %87
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = inttoptr i64 %88 to ptr
  %103 = load <4 x i64>, ptr %102, align 8
  %104 = add i64 %94, %88
  %105 = inttoptr i64 %104 to ptr
  %106 = load <4 x i64>, ptr %105, align 8
  %107 = add i64 %98, %88
  %108 = inttoptr i64 %107 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = icmp ne <4 x i64> %92, %103
  %111 = icmp ne <4 x i64> %97, %106
  %112 = or <4 x i1> %110, %111
  %113 = icmp ne <4 x i64> %101, %109
  %114 = or <4 x i1> %112, %113
  %115 = bitcast <4 x i1> %114 to i4
  %116 = icmp ne i4 %115, 0
  %117 = zext i1 %116 to i64
  %118 = or i64 %85, %117
  br label %371
119:
  %120 = and i64 %46, 2
  %121 = icmp eq i64 %120, 0
  br i1 %121, label %130, label %122
122:
  %123 = inttoptr i64 %12 to ptr
  %124 = load <2 x i64>, ptr %123, align 8
  %125 = inttoptr i64 %15 to ptr
  %126 = load <2 x i64>, ptr %125, align 8
  %127 = icmp ne <2 x i64> %124, %126
  %128 = bitcast <2 x i1> %127 to i2
  %129 = zext i2 %128 to i64
  br label %130
130:
  %131 = phi i64 [ %129, %122 ], [ 0, %119 ]
  %132 = phi i64 [ 16, %122 ], [ 0, %119 ]
  %133 = and i64 %46, 1
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %371, label %135
135:
  %136 = add i64 %132, %12
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = add i64 %132, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp ne i64 %138, %141
  %143 = zext i1 %142 to i64
  %144 = or i64 %131, %143
  br label %371
145:
  %146 = add i64 %0, 56
  %147 = inttoptr i64 %146 to ptr
  store i64 %15, ptr %147, align 8
  %148 = add i64 %0, 64
  %149 = inttoptr i64 %148 to ptr
  store i64 %18, ptr %149, align 8
  %150 = add i64 %9, 208
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %385, label %374
154:
  store i64 %12, ptr %147, align 8
  store i64 %15, ptr %149, align 8
  %155 = add i64 %9, 216
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = icmp eq i64 %157, 0
  br i1 %158, label %162, label %388
159:
  %160 = xor i1 %386, true
  %161 = and i1 %37, %160
  br i1 %161, label %162, label %294
162:
  %163 = load i64, ptr %8, align 8
  %164 = add i64 %0, 224
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = add nsw i64 %166, 1
  store i64 %167, ptr %165, align 8
  %168 = add i64 %0, 216
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp slt i64 %166, %170
  br i1 %171, label %172, label %299
172:
  %173 = add i64 %163, 248
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = add i64 %163, 240
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = add i64 %0, 208
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = shl nsw i64 %166, 3
  %183 = add nsw i64 %178, %175
  %184 = mul nsw i64 %182, %183
  %185 = add nsw i64 %184, %181
  %186 = shl nsw i64 %175, 3
  %187 = add nsw i64 %185, %186
  %188 = icmp sgt i64 %178, 3
  br i1 %188, label %189, label %200
189:
  %190 = phi i64 [ %197, %189 ], [ 0, %172 ]
  %191 = shl nsw i64 %190, 3
  %192 = add nsw i64 %191, %15
  %193 = add nsw i64 %191, %187
  %194 = inttoptr i64 %193 to ptr
  %195 = inttoptr i64 %192 to ptr
  %196 = load <4 x i64>, ptr %195, align 8
  store <4 x i64> %196, ptr %194, align 8
  %197 = add nuw nsw i64 %190, 4
  %198 = add nuw nsw i64 %190, 8
  %199 = icmp sgt i64 %198, %178
  br i1 %199, label %200, label %189
200:
  %201 = phi i64 [ 0, %172 ], [ %197, %189 ]
  %202 = and i64 %178, 2
  %203 = icmp eq i64 %202, 0
  br i1 %203, label %212, label %204
204:
  %205 = shl nsw i64 %201, 3
  %206 = add nsw i64 %205, %15
  %207 = add nsw i64 %205, %187
  %208 = inttoptr i64 %207 to ptr
  %209 = inttoptr i64 %206 to ptr
  %210 = load <2 x i64>, ptr %209, align 8
  store <2 x i64> %210, ptr %208, align 8
  %211 = add nsw i64 %201, 2
  br label %212
212:
  %213 = phi i64 [ %211, %204 ], [ %201, %200 ]
  %214 = and i64 %178, 1
  %215 = icmp eq i64 %214, 0
  br i1 %215, label %223, label %216
216:
  %217 = shl i64 %213, 3
  %218 = add i64 %217, %15
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = add i64 %217, %187
  %222 = inttoptr i64 %221 to ptr
  store i64 %220, ptr %222, align 8
  br label %223
223:
  %224 = icmp eq i64 %175, 0
  br i1 %224, label %299, label %225
225:
  %226 = load i64, ptr %8, align 8
  %227 = add i64 %226, 232
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = add i64 %226, 224
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = add i64 %226, 272
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %252, label %237
237:
  %238 = add i64 %0, 192
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = shl i64 %229, 2
  %242 = add i64 %241, %15
  %243 = inttoptr i64 %242 to ptr
  %244 = load i32, ptr %243, align 4
  %245 = add i64 %240, %241
  %246 = inttoptr i64 %245 to ptr
  store i32 %244, ptr %246, align 4
  %247 = add i64 %226, 264
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = inttoptr i64 %249 to ptr
  %251 = tail call i64 %250(i64 %0, i64 %15, i64 %240, i64 %232)
  br label %252
252:
  %253 = phi i64 [ %240, %237 ], [ %15, %225 ]
  %254 = icmp eq i64 %232, 0
  br i1 %254, label %273, label %255
255:
  %256 = load i64, ptr %17, align 8
  store i64 %253, ptr %147, align 8
  store i64 %256, ptr %149, align 8
  %257 = add i64 %0, 48
  %258 = inttoptr i64 %257 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = add i64 %0, 88
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = inttoptr i64 %262 to ptr
  %264 = tail call i64 %263(i64 %0, i64 %232)
  %265 = load i64, ptr %3, align 8
  %266 = icmp eq i64 %265, 0
  br i1 %266, label %267, label %271
267:
  %268 = load i64, ptr %258, align 8
  %269 = sub nsw i64 %268, %259
  %270 = ashr i64 %269, 2
  br label %271
271:
  %272 = phi i64 [ %270, %267 ], [ 0, %255 ]
  store i64 %259, ptr %258, align 8
  br label %273
273:
  %274 = phi i64 [ %272, %271 ], [ %229, %252 ]
  %275 = phi i64 [ %259, %271 ], [ %253, %252 ]
  %276 = add i64 %226, 248
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = shl i64 %278, 3
  %280 = add i64 %185, -8
  %281 = add i64 %280, %279
  %282 = inttoptr i64 %281 to ptr
  store i64 0, ptr %282, align 8
  %283 = icmp slt i64 %274, 1
  br i1 %283, label %299, label %284
284:
  %285 = phi i64 [ %286, %284 ], [ 0, %273 ]
  %286 = add nuw nsw i64 %285, 1
  %287 = shl i64 %285, 2
  %288 = add i64 %287, %275
  %289 = inttoptr i64 %288 to ptr
  %290 = load i32, ptr %289, align 4
  %291 = add i64 %287, %185
  %292 = inttoptr i64 %291 to ptr
  store i32 %290, ptr %292, align 4
  %293 = icmp eq i64 %274, %286
  br i1 %293, label %299, label %284
294:
  %295 = add i64 %0, 240
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = add nsw i64 %297, %21
  store i64 %298, ptr %296, align 8
  br label %299
299:
  %300 = phi i1 [ false, %294 ], [ true, %162 ], [ true, %223 ], [ true, %273 ], [ true, %284 ]
  %301 = add i64 %0, 264
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp eq i64 %303, 0
  br i1 %304, label %305, label %352
305:
  %306 = add i64 %0, 248
  %307 = inttoptr i64 %306 to ptr
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %308, 0
  br i1 %309, label %310, label %352
310:
  store i64 %15, ptr %147, align 8
  store i64 %18, ptr %149, align 8
  br i1 %300, label %327, label %311
311:
  %312 = add i64 %9, 184
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = icmp eq i64 %314, 0
  br i1 %315, label %327, label %316
316:
  %317 = add i64 %0, 88
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = inttoptr i64 %319 to ptr
  %321 = tail call i64 %320(i64 %0, i64 %314)
  %322 = and i64 %321, -257
  %323 = icmp eq i64 %322, 2
  br i1 %323, label %325, label %324
324:
  store i64 2, ptr %3, align 8
  br label %325
325:
  %326 = icmp eq i64 %321, 258
  br label %327
327:
  %328 = phi i1 [ true, %310 ], [ %326, %325 ], [ true, %311 ]
  br i1 %37, label %330, label %329
329:
  store i64 %12, ptr %147, align 8
  store i64 %15, ptr %149, align 8
  br label %330
330:
  br i1 %328, label %331, label %348
331:
  %332 = select i1 %37, i64 192, i64 200
  %333 = add i64 %332, %9
  %334 = inttoptr i64 %333 to ptr
  %335 = load i64, ptr %334, align 8
  %336 = icmp eq i64 %335, 0
  br i1 %336, label %352, label %337
337:
  %338 = add i64 %0, 88
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = inttoptr i64 %340 to ptr
  %342 = tail call i64 %341(i64 %0, i64 %335)
  %343 = and i64 %342, -257
  %344 = icmp eq i64 %343, 2
  br i1 %344, label %346, label %345
345:
  store i64 2, ptr %3, align 8
  br label %346
346:
  %347 = icmp eq i64 %342, 258
  br i1 %347, label %352, label %348
348:
  %349 = load i64, ptr %3, align 8
  %350 = icmp eq i64 %349, 0
  br i1 %350, label %351, label %352
351:
  store i64 1, ptr %307, align 8
  br label %352
352:
  br i1 %37, label %354, label %353
353:
  store i64 %12, ptr %147, align 8
  store i64 %15, ptr %149, align 8
  br label %399
354:
  store i64 %15, ptr %147, align 8
  store i64 %18, ptr %149, align 8
  %355 = load i64, ptr %3, align 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %357, label %399
357:
  %358 = add i64 %0, 248
  %359 = inttoptr i64 %358 to ptr
  %360 = load i64, ptr %359, align 8
  %361 = icmp eq i64 %360, 0
  br i1 %361, label %362, label %370
362:
  %363 = add i64 %0, 224
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = add i64 %0, 216
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = icmp sgt i64 %365, %368
  br i1 %369, label %370, label %399
370:
  store i64 4, ptr %3, align 8
  br label %399
371:
  %372 = phi i64 [ %118, %84 ], [ %144, %135 ], [ %131, %130 ]
  %373 = icmp eq i64 %372, 0
  br i1 %373, label %399, label %145
374:
  %375 = add i64 %0, 88
  %376 = inttoptr i64 %375 to ptr
  %377 = load i64, ptr %376, align 8
  %378 = inttoptr i64 %377 to ptr
  %379 = tail call i64 %378(i64 %0, i64 %152)
  %380 = and i64 %379, -257
  %381 = icmp eq i64 %380, 2
  br i1 %381, label %383, label %382
382:
  store i64 2, ptr %3, align 8
  br label %383
383:
  %384 = icmp ne i64 %379, 258
  br label %385
385:
  %386 = phi i1 [ %384, %383 ], [ false, %145 ]
  %387 = or i1 %37, %386
  br i1 %387, label %159, label %154
388:
  %389 = add i64 %0, 88
  %390 = inttoptr i64 %389 to ptr
  %391 = load i64, ptr %390, align 8
  %392 = inttoptr i64 %391 to ptr
  %393 = tail call i64 %392(i64 %0, i64 %157)
  %394 = and i64 %393, -257
  %395 = icmp eq i64 %394, 2
  br i1 %395, label %397, label %396
396:
  store i64 2, ptr %3, align 8
  br label %397
397:
  %398 = icmp eq i64 %393, 258
  br i1 %398, label %162, label %294
399:
  ret i64 0
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp eq i64 %2, 0
  br i1 %9, label %16, label %10
10:
  %11 = add i64 %8, 248
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %13, 3
  %15 = add nsw i64 %14, %2
  br label %16
16:
  %17 = phi i64 [ %15, %10 ], [ 0, %5 ]
  %18 = add i64 %1, 200
  %19 = inttoptr i64 %18 to ptr
  store i64 %17, ptr %19, align 8
  %20 = add i64 %1, 208
  %21 = inttoptr i64 %20 to ptr
  store i64 %3, ptr %21, align 8
  %22 = add i64 %1, 216
  %23 = inttoptr i64 %22 to ptr
  store i64 %4, ptr %23, align 8
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  store i64 0, ptr %25, align 8
  %26 = add i64 %1, 112
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = add i64 %1, 48
  %30 = inttoptr i64 %29 to ptr
  store i64 %28, ptr %30, align 8
  %31 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %32 = ptrtoint ptr %31 to i64
  %33 = add nsw i64 %32, -2097152
  %34 = add i64 %1, 128
  %35 = inttoptr i64 %34 to ptr
  store i64 %33, ptr %35, align 8
  %36 = load i64, ptr %7, align 8
  %37 = load i64, ptr %19, align 8
  %38 = add i64 %1, 176
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = icmp eq i64 %37, 0
  br i1 %41, label %42, label %54
42:
  %43 = add i64 %1, 184
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %1, 56
  %47 = inttoptr i64 %46 to ptr
  store i64 %40, ptr %47, align 8
  %48 = add i64 %1, 64
  %49 = inttoptr i64 %48 to ptr
  store i64 %45, ptr %49, align 8
  %50 = add i64 %36, 256
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %82, label %63
54:
  %55 = add i64 %1, 56
  %56 = inttoptr i64 %55 to ptr
  store i64 %37, ptr %56, align 8
  %57 = add i64 %1, 64
  %58 = inttoptr i64 %57 to ptr
  store i64 %40, ptr %58, align 8
  %59 = add i64 %36, 256
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %82, label %68
63:
  %64 = add i64 %36, 232
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = shl i64 %66, 2
  br label %77
68:
  %69 = add i64 %36, 232
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = shl i64 %71, 2
  %73 = add i64 %72, %37
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = add i32 %75, 2
  br label %77
77:
  %78 = phi i64 [ %67, %63 ], [ %72, %68 ]
  %79 = phi i32 [ 3, %63 ], [ %76, %68 ]
  %80 = add i64 %78, %40
  %81 = inttoptr i64 %80 to ptr
  store i32 %79, ptr %81, align 4
  br label %82
82:
  %83 = add i64 %1, 72
  %84 = inttoptr i64 %83 to ptr
  store i64 1, ptr %84, align 8
  %85 = add i64 %1, 80
  %86 = inttoptr i64 %85 to ptr
  store i64 0, ptr %86, align 8
  %87 = add i64 %1, 224
  %88 = inttoptr i64 %87 to ptr
  store i64 0, ptr %88, align 8
  %89 = add i64 %1, 232
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = add i64 %1, 240
  %92 = inttoptr i64 %91 to ptr
  store i64 0, ptr %92, align 8
  %93 = add i64 %1, 248
  %94 = inttoptr i64 %93 to ptr
  store i64 0, ptr %94, align 8
  %95 = add i64 %36, 288
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = icmp slt i64 %97, 1
  br i1 %98, label %185, label %99
99:
  %100 = add i64 %1, 256
  %101 = inttoptr i64 %100 to ptr
  br label %102
102:
  %103 = phi i64 [ 0, %99 ], [ %104, %102 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = load i64, ptr %101, align 8
  %107 = add i64 %106, %105
  %108 = inttoptr i64 %107 to ptr
  store i64 0, ptr %108, align 8
  %109 = icmp eq i64 %104, %97
  br i1 %109, label %185, label %102
110:
  %111 = phi i8 [ %209, %200 ], [ 1, %185 ], [ 0, %117 ], [ 0, %112 ]
  store i8 %111, ptr %0, align 1
  ret void
112:
  %113 = add i64 %8, 64
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %117, label %110
117:
  %118 = add i64 %1, 272
  %119 = inttoptr i64 %118 to ptr
  %120 = load i64, ptr %119, align 8
  %121 = and i64 %120, 4
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %123, label %110
123:
  store i64 0, ptr %25, align 8
  %124 = load i64, ptr %27, align 8
  store i64 %124, ptr %30, align 8
  store i64 %33, ptr %35, align 8
  %125 = load i64, ptr %7, align 8
  %126 = load i64, ptr %19, align 8
  %127 = load i64, ptr %39, align 8
  %128 = icmp eq i64 %126, 0
  br i1 %128, label %129, label %141
129:
  %130 = add i64 %1, 184
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = add i64 %1, 56
  %134 = inttoptr i64 %133 to ptr
  store i64 %127, ptr %134, align 8
  %135 = add i64 %1, 64
  %136 = inttoptr i64 %135 to ptr
  store i64 %132, ptr %136, align 8
  %137 = add i64 %125, 256
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %169, label %150
141:
  %142 = add i64 %1, 56
  %143 = inttoptr i64 %142 to ptr
  store i64 %126, ptr %143, align 8
  %144 = add i64 %1, 64
  %145 = inttoptr i64 %144 to ptr
  store i64 %127, ptr %145, align 8
  %146 = add i64 %125, 256
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %169, label %155
150:
  %151 = add i64 %125, 232
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = shl i64 %153, 2
  br label %164
155:
  %156 = add i64 %125, 232
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = shl i64 %158, 2
  %160 = add i64 %159, %126
  %161 = inttoptr i64 %160 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = add i32 %162, 2
  br label %164
164:
  %165 = phi i64 [ %154, %150 ], [ %159, %155 ]
  %166 = phi i32 [ 3, %150 ], [ %163, %155 ]
  %167 = add i64 %165, %127
  %168 = inttoptr i64 %167 to ptr
  store i32 %166, ptr %168, align 4
  br label %169
169:
  store i64 1, ptr %84, align 8
  store i64 0, ptr %86, align 8
  store i64 0, ptr %88, align 8
  store i64 0, ptr %90, align 8
  store i64 0, ptr %92, align 8
  store i64 0, ptr %94, align 8
  %170 = add i64 %125, 288
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = icmp slt i64 %172, 1
  br i1 %173, label %200, label %174
174:
  %175 = add i64 %1, 256
  %176 = inttoptr i64 %175 to ptr
  br label %177
177:
  %178 = phi i64 [ 0, %174 ], [ %179, %177 ]
  %179 = add nuw nsw i64 %178, 1
  %180 = shl i64 %178, 3
  %181 = load i64, ptr %176, align 8
  %182 = add i64 %181, %180
  %183 = inttoptr i64 %182 to ptr
  store i64 0, ptr %183, align 8
  %184 = icmp eq i64 %179, %172
  br i1 %184, label %200, label %177
185:
  %186 = select i1 %9, i64 168, i64 176
  %187 = add i64 %8, %186
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = add i64 %1, 88
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %1, i64 %189)
  %195 = load i64, ptr %25, align 8
  %196 = icmp ne i64 %195, 0
  %197 = and i64 %195, 4
  %198 = icmp eq i64 %197, 0
  %199 = and i1 %196, %198
  br i1 %199, label %112, label %110
200:
  store i64 2, ptr %25, align 8
  %201 = add i64 %8, 160
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = inttoptr i64 %203 to ptr
  %205 = tail call i64 %204(i64 %1)
  %206 = load i64, ptr %25, align 8
  %207 = and i64 %206, 3
  %208 = icmp eq i64 %207, 0
  %209 = zext i1 %208 to i8
  br label %110
}
define i64 @list_steps(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  store i8 0, ptr %5, align 1
  call fastcc void @0(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i8, ptr %5, align 1
  %7 = icmp eq i8 %6, 0
  br i1 %7, label %12, label %8
8:
  %9 = add i64 %0, 224
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  br label %12
12:
  %13 = phi i64 [ %11, %8 ], [ -1, %4 ]
  ret i64 %13
}
define i64 @successors(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i8, align 1
  %8 = add i64 %5, 8
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %5 to ptr
  store i64 0, ptr %11, align 8
  store i8 0, ptr %7, align 1
  call fastcc void @0(ptr %7, i64 %10, i64 %0, i64 %1, i64 %2)
  %12 = load i8, ptr %7, align 1
  %13 = icmp eq i8 %12, 0
  br i1 %13, label %14, label %24
14:
  %15 = add i64 %4, 24
  %16 = inttoptr i64 %15 to ptr
  store i64 1, ptr %16, align 8
  %17 = add i64 %10, 272
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = or i64 %19, 4
  store i64 %20, ptr %18, align 8
  %21 = lshr i64 %19, 2
  %22 = and i64 %21, 1
  %23 = xor i64 %22, 1
  br label %29
24:
  %25 = add i64 %10, 224
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp sgt i64 %27, %2
  br i1 %28, label %96, label %35
29:
  %30 = phi i64 [ 8, %14 ], [ 24, %76 ]
  %31 = phi i64 [ %23, %14 ], [ 1, %76 ]
  %32 = phi i64 [ 0, %14 ], [ %27, %76 ]
  %33 = add i64 %30, %4
  %34 = inttoptr i64 %33 to ptr
  store i64 %31, ptr %34, align 8
  br label %96
35:
  %36 = add i64 %10, 232
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %10, 240
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %27, %41
  %43 = sub i64 %38, %42
  store i64 %43, ptr %11, align 8
  %44 = inttoptr i64 %4 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = load i64, ptr %40, align 8
  %47 = add nsw i64 %46, %45
  store i64 %47, ptr %44, align 8
  %48 = add i64 %10, 32
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 288
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = icmp slt i64 %53, 1
  br i1 %54, label %58, label %55
55:
  %56 = add i64 %10, 256
  %57 = inttoptr i64 %56 to ptr
  br label %83
58:
  %59 = add i64 %10, 248
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %73, label %63
63:
  %64 = add i64 %10, 272
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = or i64 %66, 2
  store i64 %67, ptr %65, align 8
  %68 = and i64 %66, 2
  %69 = icmp eq i64 %68, 0
  br i1 %69, label %70, label %73
70:
  %71 = add i64 %4, 16
  %72 = inttoptr i64 %71 to ptr
  store i64 1, ptr %72, align 8
  br label %73
73:
  %74 = load i64, ptr %37, align 8
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %76, label %96
76:
  %77 = add i64 %10, 272
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = or i64 %79, 8
  store i64 %80, ptr %78, align 8
  %81 = and i64 %79, 8
  %82 = icmp eq i64 %81, 0
  br i1 %82, label %96, label %29
83:
  %84 = phi i64 [ 0, %55 ], [ %85, %83 ]
  %85 = add nuw nsw i64 %84, 1
  %86 = shl i64 %84, 3
  %87 = add i64 %86, %3
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = load i64, ptr %57, align 8
  %91 = add i64 %90, %86
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add nsw i64 %93, %89
  store i64 %94, ptr %88, align 8
  %95 = icmp eq i64 %85, %53
  br i1 %95, label %58, label %83
96:
  %97 = phi i64 [ %27, %73 ], [ %27, %24 ], [ %27, %76 ], [ %32, %29 ]
  ret i64 %97
}
define i64 @screen(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %3, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 272
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = and i64 %10, 1
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %64
13:
  %14 = add i64 %7, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %7, 40
  %18 = inttoptr i64 %17 to ptr
  store i64 0, ptr %18, align 8
  %19 = add i64 %7, 112
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %7, 48
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %25 = ptrtoint ptr %24 to i64
  %26 = add nsw i64 %25, -2097152
  %27 = add i64 %7, 128
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = add i64 %16, 248
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl nsw i64 %31, 3
  %33 = add nsw i64 %32, %0
  %34 = add i64 %7, 184
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %7, 56
  %38 = inttoptr i64 %37 to ptr
  store i64 %33, ptr %38, align 8
  %39 = add i64 %7, 64
  %40 = inttoptr i64 %39 to ptr
  store i64 %36, ptr %40, align 8
  %41 = add i64 %16, 184
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %45, label %53
45:
  %46 = load i64, ptr %18, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %64, label %48
48:
  %49 = load i64, ptr %9, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %9, align 8
  %51 = and i64 %49, 1
  %52 = xor i64 %51, 1
  br label %64
53:
  %54 = add i64 %7, 88
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %56 to ptr
  %58 = tail call i64 %57(i64 %7, i64 %43)
  %59 = and i64 %58, -257
  %60 = icmp eq i64 %59, 2
  br i1 %60, label %62, label %61
61:
  store i64 2, ptr %18, align 8
  br label %62
62:
  %63 = icmp eq i64 %58, 258
  br i1 %63, label %45, label %48
64:
  %65 = phi i64 [ %52, %48 ], [ 0, %4 ], [ 0, %45 ]
  ret i64 %65
}
define i64 @complete_row(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  store i64 0, ptr %4, align 8
  %5 = add i64 %0, 112
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  store i64 %7, ptr %9, align 8
  %10 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %11 = ptrtoint ptr %10 to i64
  %12 = add nsw i64 %11, -2097152
  %13 = add i64 %0, 128
  %14 = inttoptr i64 %13 to ptr
  store i64 %12, ptr %14, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 248
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %94, label %22
22:
  %23 = shl nsw i64 %20, 3
  %24 = add nsw i64 %23, %1
  %25 = add i64 %17, 232
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %17, 224
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %17, 272
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %50, label %35
35:
  %36 = add i64 %0, 192
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = shl i64 %27, 2
  %40 = add i64 %39, %24
  %41 = inttoptr i64 %40 to ptr
  %42 = load i32, ptr %41, align 4
  %43 = add i64 %38, %39
  %44 = inttoptr i64 %43 to ptr
  store i32 %42, ptr %44, align 4
  %45 = add i64 %17, 264
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = inttoptr i64 %47 to ptr
  %49 = tail call i64 %48(i64 %0, i64 %24, i64 %38, i64 %30)
  br label %50
50:
  %51 = phi i64 [ %38, %35 ], [ %24, %22 ]
  %52 = icmp eq i64 %30, 0
  br i1 %52, label %75, label %53
53:
  %54 = add i64 %0, 184
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %0, 56
  %58 = inttoptr i64 %57 to ptr
  store i64 %51, ptr %58, align 8
  %59 = add i64 %0, 64
  %60 = inttoptr i64 %59 to ptr
  store i64 %56, ptr %60, align 8
  %61 = load i64, ptr %9, align 8
  %62 = add i64 %0, 88
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = inttoptr i64 %64 to ptr
  %66 = tail call i64 %65(i64 %0, i64 %30)
  %67 = load i64, ptr %4, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %73
69:
  %70 = load i64, ptr %9, align 8
  %71 = sub nsw i64 %70, %61
  %72 = ashr i64 %71, 2
  br label %73
73:
  %74 = phi i64 [ %72, %69 ], [ 0, %53 ]
  store i64 %61, ptr %9, align 8
  br label %75
75:
  %76 = phi i64 [ %61, %73 ], [ %51, %50 ]
  %77 = phi i64 [ %74, %73 ], [ %27, %50 ]
  %78 = load i64, ptr %19, align 8
  %79 = shl i64 %78, 3
  %80 = add i64 %1, -8
  %81 = add i64 %80, %79
  %82 = inttoptr i64 %81 to ptr
  store i64 0, ptr %82, align 8
  %83 = icmp slt i64 %77, 1
  br i1 %83, label %94, label %84
84:
  %85 = phi i64 [ %86, %84 ], [ 0, %75 ]
  %86 = add nuw nsw i64 %85, 1
  %87 = shl i64 %85, 2
  %88 = add i64 %87, %76
  %89 = inttoptr i64 %88 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = add i64 %87, %1
  %92 = inttoptr i64 %91 to ptr
  store i32 %90, ptr %92, align 4
  %93 = icmp eq i64 %77, %86
  br i1 %93, label %94, label %84
94:
  %95 = load i64, ptr %4, align 8
  ret i64 %95
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @collect_edges(i64 %0, ptr readonly %1, i64 %2, ptr readonly %3, i64 %4, ptr %5, i64 %6, i64 %7, i64 %8, ptr %9, i64 %10, ptr writeonly %11, i64 %12) nounwind {
  %14 = alloca i8, align 1
  %15 = ptrtoint ptr %5 to i64
  %16 = add nsw i64 %10, -1
  %17 = sub i64 %16, %8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %436, label %19
19:
  %20 = getelementptr i64, ptr %9, i64 %8
  %21 = icmp slt i64 %8, 0
  %22 = select i1 %21, i64 %10, i64 0
  %23 = getelementptr i64, ptr %20, i64 %22
  %24 = load i64, ptr %23, align 8
  %25 = load i64, ptr %1, align 8
  %26 = add i64 %25, 400
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = getelementptr i8, ptr %3, i64 8
  %30 = add i64 %0, 224
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %0, 112
  %33 = inttoptr i64 %32 to ptr
  %34 = shl nsw i64 %7, 3
  %35 = icmp sgt i64 %28, 4
  %36 = add nsw i64 %28, -1
  %37 = icmp slt i64 %28, 2
  %38 = and i64 %36, -9223372036854775807
  %39 = icmp eq i64 %38, 1
  %40 = icmp ugt i64 %36, 1
  %41 = zext i1 %40 to i64
  %42 = zext i1 %39 to i64
  %43 = add nuw nsw i64 %42, %41
  %44 = and i64 %28, 1
  %45 = icmp eq i64 %44, 0
  %46 = shl i64 %36, 3
  %47 = tail call i64 @llvm.usub.sat.i64(i64 %28, i64 12)
  %48 = icmp sgt i64 %47, 0
  %49 = shl nsw i64 %47, 3
  %50 = sub nsw i64 %28, %47
  %51 = shl i64 %50, 2
  %52 = and i64 %51, -8
  %53 = add i64 %52, -16
  %54 = shl i64 %28, 3
  %55 = add i64 %54, -32
  %56 = icmp sgt i64 %28, 3
  %57 = and i64 %28, 2
  %58 = icmp eq i64 %57, 0
  %59 = add nsw i64 %50, -4
  %60 = shl i64 %59, 2
  %61 = and i64 %60, -8
  %62 = shl i64 %59, 3
  %63 = icmp eq i64 %43, 0
  %64 = select i1 %37, i1 true, i1 %63
  br label %65
65:
  %66 = phi i64 [ %24, %19 ], [ %268, %267 ]
  %67 = phi i64 [ %17, %19 ], [ %69, %267 ]
  %68 = phi i64 [ %8, %19 ], [ %70, %267 ]
  %69 = add nsw i64 %67, -1
  %70 = add i64 %68, 1
  %71 = load i64, ptr %29, align 8
  %72 = icmp slt i64 %68, %71
  br i1 %72, label %80, label %73
73:
  %74 = phi i64 [ %75, %73 ], [ 0, %65 ]
  %75 = add nuw nsw i64 %74, 1
  %76 = getelementptr i64, ptr %3, i64 %74
  %77 = getelementptr i8, ptr %76, i64 16
  %78 = load i64, ptr %77, align 8
  %79 = icmp slt i64 %68, %78
  br i1 %79, label %80, label %73
80:
  %81 = phi i64 [ 0, %65 ], [ %75, %73 ]
  %82 = getelementptr i64, ptr %1, i64 %81
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %83, 80
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = inttoptr i64 %83 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = getelementptr i64, ptr %3, i64 %81
  %90 = load i64, ptr %89, align 8
  %91 = shl nsw i64 %88, 3
  %92 = sub nsw i64 %68, %90
  %93 = mul nsw i64 %91, %92
  %94 = add nsw i64 %93, %86
  store i8 0, ptr %14, align 1
  call fastcc void @0(ptr %14, i64 %0, i64 %94, i64 %15, i64 %6)
  %95 = load i8, ptr %14, align 1
  %96 = icmp eq i8 %95, 0
  br i1 %96, label %436, label %97
97:
  %98 = load i64, ptr %31, align 8
  %99 = icmp sgt i64 %98, %6
  %100 = add nsw i64 %98, %66
  %101 = icmp sgt i64 %100, %12
  %102 = select i1 %99, i1 true, i1 %101
  br i1 %102, label %436, label %103
103:
  %104 = load i64, ptr %33, align 8
  %105 = icmp slt i64 %98, 1
  br i1 %105, label %267, label %275
106:
  br i1 %48, label %107, label %149
107:
  %108 = phi i64 [ %147, %107 ], [ 0, %106 ]
  %109 = phi i64 [ %146, %107 ], [ -7046029254386353131, %106 ]
  %110 = shl nsw i64 %108, 3
  %111 = add nsw i64 %110, %279
  %112 = inttoptr i64 %111 to ptr
  %113 = load <8 x i32>, ptr %112, align 8
  %114 = add i64 %111, 32
  %115 = inttoptr i64 %114 to ptr
  %116 = load <8 x i32>, ptr %115, align 8
  %117 = add i64 %111, 64
  %118 = inttoptr i64 %117 to ptr
  %119 = load <8 x i32>, ptr %118, align 8
  %120 = add <8 x i32> %113, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %121 = bitcast <8 x i32> %120 to <4 x i64>
  %122 = bitcast <8 x i32> %120 to <4 x i64>
  %123 = and <4 x i64> %122, splat (i64 4294967295)
  %124 = lshr <4 x i64> %121, splat (i64 32)
  %125 = mul nuw <4 x i64> %123, %124
  %126 = add <8 x i32> %116, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %127 = bitcast <8 x i32> %126 to <4 x i64>
  %128 = bitcast <8 x i32> %126 to <4 x i64>
  %129 = and <4 x i64> %128, splat (i64 4294967295)
  %130 = lshr <4 x i64> %127, splat (i64 32)
  %131 = mul nuw <4 x i64> %129, %130
  %132 = add <8 x i32> %119, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %133 = bitcast <8 x i32> %132 to <4 x i64>
  %134 = bitcast <8 x i32> %132 to <4 x i64>
  %135 = and <4 x i64> %134, splat (i64 4294967295)
  %136 = lshr <4 x i64> %133, splat (i64 32)
  %137 = mul nuw <4 x i64> %135, %136
  %138 = add <4 x i64> %131, %125
  %139 = add <4 x i64> %138, %137
  %140 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %139)
  %141 = xor i64 %140, %109
  %142 = zext i64 %141 to i128
  %143 = mul nuw i128 %142, 15485907386658061715
  %144 = lshr i128 %143, 64
  %145 = xor i128 %144, %143
  %146 = trunc i128 %145 to i64
  %147 = add nuw nsw i64 %108, 12
  %148 = icmp slt i64 %147, %47
  br i1 %148, label %107, label %149
149:
  %150 = phi i64 [ -7046029254386353131, %106 ], [ %146, %107 ]
  %151 = add nsw i64 %279, %49
  %152 = inttoptr i64 %151 to ptr
  %153 = load <8 x i32>, ptr %152, align 8
  %154 = add i64 %53, %151
  %155 = inttoptr i64 %154 to ptr
  %156 = load <8 x i32>, ptr %155, align 8
  %157 = add i64 %55, %279
  %158 = inttoptr i64 %157 to ptr
  %159 = load <8 x i32>, ptr %158, align 8
  %160 = add <8 x i32> %153, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %161 = bitcast <8 x i32> %160 to <4 x i64>
  %162 = bitcast <8 x i32> %160 to <4 x i64>
  %163 = and <4 x i64> %162, splat (i64 4294967295)
  %164 = lshr <4 x i64> %161, splat (i64 32)
  %165 = mul nuw <4 x i64> %163, %164
  %166 = add <8 x i32> %156, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %167 = bitcast <8 x i32> %166 to <4 x i64>
  %168 = bitcast <8 x i32> %166 to <4 x i64>
  %169 = and <4 x i64> %168, splat (i64 4294967295)
  %170 = lshr <4 x i64> %167, splat (i64 32)
  %171 = mul nuw <4 x i64> %169, %170
  %172 = add <8 x i32> %159, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %173 = bitcast <8 x i32> %172 to <4 x i64>
  %174 = bitcast <8 x i32> %172 to <4 x i64>
  %175 = and <4 x i64> %174, splat (i64 4294967295)
  %176 = lshr <4 x i64> %173, splat (i64 32)
  %177 = mul nuw <4 x i64> %175, %176
  %178 = add <4 x i64> %171, %165
  %179 = add <4 x i64> %178, %177
  %180 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %179)
  %181 = xor i64 %180, %150
  %182 = zext i64 %181 to i128
  %183 = mul nuw i128 %182, 15485907386658061715
  %184 = lshr i128 %183, 64
  %185 = xor i128 %184, %183
  %186 = trunc i128 %185 to i64
  br label %229
187:
  br i1 %64, label %188, label %205
188:
  %189 = phi i64 [ -7046029254386353131, %187 ], [ %227, %207 ]
  br i1 %45, label %195, label %190
190:
  %191 = add i64 %279, %46
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = xor i64 %193, %189
  br label %195
195:
  %196 = phi i64 [ %194, %190 ], [ %189, %188 ]
  %197 = lshr i64 %196, 32
  %198 = xor i64 %197, %196
  %199 = mul i64 %198, -2960836687051489901
  %200 = lshr i64 %199, 32
  %201 = xor i64 %200, %199
  %202 = mul i64 %201, -2960836687051489901
  %203 = lshr i64 %202, 32
  %204 = xor i64 %203, %202
  br label %229
205:
  %206 = add i64 %279, 8
  br label %207
207:
  %208 = phi i64 [ -7046029254386353131, %205 ], [ %227, %207 ]
  %209 = phi i64 [ 0, %205 ], [ %212, %207 ]
  %210 = phi i64 [ %43, %205 ], [ %211, %207 ]
  %211 = add nsw i64 %210, -1
  %212 = add nuw nsw i64 %209, 2
  %213 = shl i64 %209, 3
  %214 = add i64 %213, %279
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = xor i64 %216, -2960836687051489901
  %218 = add i64 %206, %213
  %219 = inttoptr i64 %218 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = xor i64 %220, %208
  %222 = zext i64 %217 to i128
  %223 = zext i64 %221 to i128
  %224 = mul nuw i128 %223, %222
  %225 = lshr i128 %224, 64
  %226 = xor i128 %225, %224
  %227 = trunc i128 %226 to i64
  %228 = icmp sgt i64 %210, 1
  br i1 %228, label %207, label %188
229:
  %230 = phi i64 [ %186, %149 ], [ %204, %195 ]
  %231 = or i64 %230, 4294967296
  %232 = shl i64 %276, 3
  %233 = add i64 %232, %104
  %234 = inttoptr i64 %233 to ptr
  store i64 %231, ptr %234, align 8
  %235 = and i64 %230, 4294967295
  %236 = mul i64 %235, %2
  %237 = lshr i64 %236, 32
  %238 = getelementptr i64, ptr %1, i64 %237
  %239 = load i64, ptr %238, align 8
  %240 = add i64 %239, 112
  %241 = inttoptr i64 %240 to ptr
  %242 = load i64, ptr %241, align 8
  %243 = sub nsw i64 64, %242
  %244 = lshr i64 %231, %243
  %245 = shl nsw i64 %244, 6
  %246 = add i64 %239, 104
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = add nsw i64 %245, %248
  %250 = inttoptr i64 %249 to ptr
  tail call void @llvm.prefetch.p0(ptr %250, i32 0, i32 3, i32 1)
  %251 = icmp eq i64 %98, %277
  br i1 %251, label %280, label %275
252:
  %253 = getelementptr i64, ptr %3, i64 %290
  %254 = load i64, ptr %253, align 8
  %255 = add nsw i64 %254, %339
  %256 = icmp slt i64 %281, 0
  %257 = select i1 %256, i64 %12, i64 0
  %258 = getelementptr i32, ptr %11, i64 %281
  %259 = getelementptr i32, ptr %258, i64 %257
  %260 = trunc i64 %255 to i32
  store i32 %260, ptr %259, align 4
  %261 = shl i64 %255, 32
  %262 = ashr exact i64 %261, 32
  %263 = icmp ne i64 %262, %68
  %264 = zext i1 %263 to i64
  %265 = add nsw i64 %281, %264
  %266 = icmp eq i64 %98, %283
  br i1 %266, label %267, label %280
267:
  %268 = phi i64 [ %66, %103 ], [ %265, %252 ]
  %269 = icmp slt i64 %68, -1
  %270 = select i1 %269, i64 %10, i64 0
  %271 = getelementptr i64, ptr %9, i64 %68
  %272 = getelementptr i8, ptr %271, i64 8
  %273 = getelementptr i64, ptr %272, i64 %270
  store i64 %268, ptr %273, align 8
  %274 = icmp sgt i64 %67, 1
  br i1 %274, label %65, label %436
275:
  %276 = phi i64 [ %277, %229 ], [ 0, %103 ]
  %277 = add nuw nsw i64 %276, 1
  %278 = mul nsw i64 %276, %34
  %279 = add nsw i64 %278, %15
  br i1 %35, label %106, label %187
280:
  %281 = phi i64 [ %265, %252 ], [ %66, %229 ]
  %282 = phi i64 [ %283, %252 ], [ 0, %229 ]
  %283 = add nuw nsw i64 %282, 1
  %284 = shl i64 %282, 3
  %285 = add i64 %284, %104
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = and i64 %287, 4294967295
  %289 = mul i64 %288, %2
  %290 = lshr i64 %289, 32
  %291 = getelementptr i64, ptr %1, i64 %290
  %292 = load i64, ptr %291, align 8
  %293 = mul nsw i64 %282, %34
  %294 = add nsw i64 %293, %15
  %295 = add i64 %292, 104
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = add i64 %292, 112
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = add i64 %292, 80
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = shl i64 64, %300
  %305 = add nsw i64 %304, -1
  %306 = sub nsw i64 64, %300
  %307 = lshr i64 %287, %306
  %308 = shl nsw i64 %307, 6
  %309 = lshr i64 %287, 32
  %310 = trunc nuw i64 %309 to i32
  %311 = insertelement <8 x i32> poison, i32 %310, i64 0
  %312 = shufflevector <8 x i32> %311, <8 x i32> poison, <8 x i32> zeroinitializer
  %313 = inttoptr i64 %294 to ptr
  %314 = add nsw i64 %294, %49
  %315 = inttoptr i64 %314 to ptr
  %316 = add i64 %314, %61
  %317 = inttoptr i64 %316 to ptr
  %318 = add i64 %314, %62
  %319 = inttoptr i64 %318 to ptr
  br label %320
320:
  %321 = phi i64 [ %308, %280 ], [ %430, %428 ]
  %322 = add nsw i64 %321, %297
  %323 = inttoptr i64 %322 to ptr
  %324 = load <16 x i32>, ptr %323, align 64
  %325 = shufflevector <16 x i32> %324, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %326 = icmp eq <8 x i32> %325, %312
  %327 = bitcast <8 x i1> %326 to i8
  %328 = icmp eq i8 %327, 0
  br i1 %328, label %424, label %329
329:
  %330 = zext i8 %327 to i64
  br label %331
331:
  %332 = phi i64 [ %422, %420 ], [ %330, %329 ]
  %333 = tail call i64 @llvm.cttz.i64(i64 %332, i1 false)
  %334 = shl nuw nsw i64 %333, 3
  %335 = add i64 %334, %322
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = and i64 %337, 4294967295
  %339 = add nsw i64 %338, -1
  %340 = mul nsw i64 %339, %34
  %341 = add nsw i64 %340, %303
  br i1 %56, label %342, label %399
342:
  br i1 %48, label %343, label %376
343:
  %344 = phi i64 [ %373, %343 ], [ 0, %342 ]
  %345 = phi i64 [ %374, %343 ], [ 0, %342 ]
  %346 = shl nsw i64 %345, 3
  %347 = add nsw i64 %346, %341
  %348 = add nsw i64 %346, %294
  %349 = inttoptr i64 %347 to ptr
  %350 = load <4 x i64>, ptr %349, align 8
  %351 = add i64 %347, 32
  %352 = inttoptr i64 %351 to ptr
  %353 = load <4 x i64>, ptr %352, align 8
  %354 = add i64 %347, 64
  %355 = inttoptr i64 %354 to ptr
  %356 = load <4 x i64>, ptr %355, align 8
  %357 = inttoptr i64 %348 to ptr
  %358 = load <4 x i64>, ptr %357, align 8
  %359 = add i64 %348, 32
  %360 = inttoptr i64 %359 to ptr
  %361 = load <4 x i64>, ptr %360, align 8
  %362 = add i64 %348, 64
  %363 = inttoptr i64 %362 to ptr
  %364 = load <4 x i64>, ptr %363, align 8
  %365 = icmp ne <4 x i64> %350, %358
  %366 = icmp ne <4 x i64> %353, %361
  %367 = or <4 x i1> %365, %366
  %368 = icmp ne <4 x i64> %356, %364
  %369 = or <4 x i1> %367, %368
  %370 = bitcast <4 x i1> %369 to i4
  %371 = icmp ne i4 %370, 0
  %372 = zext i1 %371 to i64
  %373 = or i64 %344, %372
  %374 = add nuw nsw i64 %345, 12
  %375 = icmp slt i64 %374, %47
  br i1 %375, label %343, label %376
376:
  %377 = phi i64 [ 0, %342 ], [ %373, %343 ]
  %378 = add nsw i64 %341, %49
  %379 = inttoptr i64 %378 to ptr
  %380 = load <4 x i64>, ptr %379, align 8
  %381 = add i64 %378, %61
  %382 = inttoptr i64 %381 to ptr
  %383 = load <4 x i64>, ptr %382, align 8
  %384 = add i64 %378, %62
  %385 = inttoptr i64 %384 to ptr
  %386 = load <4 x i64>, ptr %385, align 8
  %387 = load <4 x i64>, ptr %315, align 8
  %388 = load <4 x i64>, ptr %317, align 8
  %389 = load <4 x i64>, ptr %319, align 8
  %390 = icmp ne <4 x i64> %380, %387
  %391 = icmp ne <4 x i64> %383, %388
  %392 = or <4 x i1> %390, %391
  %393 = icmp ne <4 x i64> %386, %389
  %394 = or <4 x i1> %392, %393
  %395 = bitcast <4 x i1> %394 to i4
  %396 = icmp ne i4 %395, 0
  %397 = zext i1 %396 to i64
  %398 = or i64 %377, %397
  br label %431
399:
  br i1 %58, label %407, label %400
400:
  %401 = inttoptr i64 %341 to ptr
  %402 = load <2 x i64>, ptr %401, align 8
  %403 = load <2 x i64>, ptr %313, align 8
  %404 = icmp ne <2 x i64> %402, %403
  %405 = bitcast <2 x i1> %404 to i2
  %406 = zext i2 %405 to i64
  br label %407
407:
  %408 = phi i64 [ %406, %400 ], [ 0, %399 ]
  %409 = phi i64 [ 16, %400 ], [ 0, %399 ]
  br i1 %45, label %431, label %410
410:
  %411 = add i64 %409, %341
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = add i64 %409, %294
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = icmp ne i64 %413, %416
  %418 = zext i1 %417 to i64
  %419 = or i64 %408, %418
  br label %431
420:
  %421 = add nsw i64 %332, -1
  %422 = and i64 %421, %332
  %423 = icmp eq i64 %422, 0
  br i1 %423, label %424, label %331
424:
  %425 = icmp eq <8 x i32> %325, zeroinitializer
  %426 = bitcast <8 x i1> %425 to i8
  %427 = icmp eq i8 %426, 0
  br i1 %427, label %428, label %436
428:
  %429 = add nsw i64 %321, 64
  %430 = and i64 %429, %305
  br label %320
431:
  %432 = phi i64 [ %398, %376 ], [ %419, %410 ], [ %408, %407 ]
  %433 = icmp eq i64 %432, 0
  br i1 %433, label %434, label %420
434:
  %435 = icmp eq i64 %338, 0
  br i1 %435, label %436, label %252
436:
  %437 = phi i64 [ %68, %434 ], [ %16, %13 ], [ %68, %424 ], [ %16, %267 ], [ %68, %80 ], [ %68, %97 ]
  ret i64 %437
}
define i64 @evaluate_formula(i64 %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, ptr readonly %8, i64 %9, ptr writeonly %10, i64 %11) nounwind {
  %13 = add i64 %0, 32
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %15, 248
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = shl nsw i64 %18, 3
  %20 = add i64 %0, 184
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  store i64 0, ptr %24, align 8
  %25 = add i64 %0, 112
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %0, 48
  %29 = inttoptr i64 %28 to ptr
  store i64 %27, ptr %29, align 8
  %30 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %31 = ptrtoint ptr %30 to i64
  %32 = add nsw i64 %31, -2097152
  %33 = add i64 %0, 128
  %34 = inttoptr i64 %33 to ptr
  store i64 %32, ptr %34, align 8
  %35 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %36 = getelementptr i8, ptr %4, i64 8
  %37 = add i64 %0, 56
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %0, 64
  %40 = inttoptr i64 %39 to ptr
  %41 = icmp eq i64 %9, 0
  %42 = add i64 %15, 240
  %43 = inttoptr i64 %42 to ptr
  %44 = icmp eq i64 %1, 0
  %45 = add i64 %0, 88
  %46 = inttoptr i64 %45 to ptr
  br label %47
47:
  %48 = phi i64 [ 0, %12 ], [ %51, %122 ]
  %49 = icmp eq i64 %48, %35
  br i1 %49, label %161, label %50
50:
  %51 = add nuw i64 %48, 1
  %52 = getelementptr i32, ptr %6, i64 %48
  %53 = load i32, ptr %52, align 4
  %54 = load i64, ptr %36, align 8
  %55 = sext i32 %53 to i64
  %56 = icmp sgt i64 %54, %55
  br i1 %56, label %64, label %57
57:
  %58 = phi i64 [ %59, %57 ], [ 0, %50 ]
  %59 = add nuw nsw i64 %58, 1
  %60 = getelementptr i64, ptr %4, i64 %58
  %61 = getelementptr i8, ptr %60, i64 16
  %62 = load i64, ptr %61, align 8
  %63 = icmp sgt i64 %62, %55
  br i1 %63, label %64, label %57
64:
  %65 = phi i64 [ 0, %50 ], [ %59, %57 ]
  %66 = getelementptr i64, ptr %2, i64 %65
  %67 = load i64, ptr %66, align 8
  %68 = add i64 %67, 80
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = inttoptr i64 %67 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = getelementptr i64, ptr %4, i64 %65
  %74 = load i64, ptr %73, align 8
  %75 = shl nsw i64 %72, 3
  %76 = sub nsw i64 %55, %74
  %77 = mul nsw i64 %75, %76
  %78 = add i64 %70, %19
  %79 = add i64 %78, %77
  store i64 %79, ptr %38, align 8
  store i64 %22, ptr %40, align 8
  br i1 %41, label %111, label %80
80:
  %81 = getelementptr i32, ptr %8, i64 %48
  %82 = load i32, ptr %81, align 4
  %83 = load i64, ptr %36, align 8
  %84 = sext i32 %82 to i64
  %85 = icmp sgt i64 %83, %84
  br i1 %85, label %93, label %86
86:
  %87 = phi i64 [ %88, %86 ], [ 0, %80 ]
  %88 = add nuw nsw i64 %87, 1
  %89 = getelementptr i64, ptr %4, i64 %87
  %90 = getelementptr i8, ptr %89, i64 16
  %91 = load i64, ptr %90, align 8
  %92 = icmp sgt i64 %91, %84
  br i1 %92, label %93, label %86
93:
  %94 = phi i64 [ 0, %80 ], [ %88, %86 ]
  %95 = getelementptr i64, ptr %2, i64 %94
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %96, 80
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = inttoptr i64 %96 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = getelementptr i64, ptr %4, i64 %94
  %103 = load i64, ptr %102, align 8
  %104 = shl nsw i64 %101, 3
  %105 = sub nsw i64 %84, %103
  %106 = mul nsw i64 %104, %105
  %107 = add i64 %99, %19
  %108 = add i64 %107, %106
  %109 = load i64, ptr %43, align 8
  %110 = icmp sgt i64 %109, 3
  br i1 %110, label %127, label %138
111:
  br i1 %44, label %122, label %112
112:
  %113 = load i64, ptr %46, align 8
  %114 = inttoptr i64 %113 to ptr
  %115 = tail call i64 %114(i64 %0, i64 %1)
  %116 = and i64 %115, -257
  %117 = icmp eq i64 %116, 2
  br i1 %117, label %119, label %118
118:
  store i64 2, ptr %24, align 8
  br label %119
119:
  %120 = icmp eq i64 %115, 258
  %121 = zext i1 %120 to i8
  br label %122
122:
  %123 = phi i8 [ %121, %119 ], [ 1, %111 ]
  %124 = getelementptr i8, ptr %10, i64 %48
  store i8 %123, ptr %124, align 1
  %125 = load i64, ptr %24, align 8
  %126 = icmp eq i64 %125, 0
  br i1 %126, label %47, label %161
127:
  %128 = phi i64 [ %135, %127 ], [ 0, %93 ]
  %129 = shl nsw i64 %128, 3
  %130 = add nsw i64 %129, %108
  %131 = add nsw i64 %129, %22
  %132 = inttoptr i64 %131 to ptr
  %133 = inttoptr i64 %130 to ptr
  %134 = load <4 x i64>, ptr %133, align 8
  store <4 x i64> %134, ptr %132, align 8
  %135 = add nuw nsw i64 %128, 4
  %136 = add nuw nsw i64 %128, 8
  %137 = icmp sgt i64 %136, %109
  br i1 %137, label %138, label %127
138:
  %139 = phi i64 [ 0, %93 ], [ %135, %127 ]
  %140 = and i64 %109, 2
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %150, label %142
142:
  %143 = shl nsw i64 %139, 3
  %144 = add nsw i64 %143, %108
  %145 = add nsw i64 %143, %22
  %146 = inttoptr i64 %145 to ptr
  %147 = inttoptr i64 %144 to ptr
  %148 = load <2 x i64>, ptr %147, align 8
  store <2 x i64> %148, ptr %146, align 8
  %149 = add nsw i64 %139, 2
  br label %150
150:
  %151 = phi i64 [ %149, %142 ], [ %139, %138 ]
  %152 = and i64 %109, 1
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %111, label %154
154:
  %155 = shl i64 %151, 3
  %156 = add i64 %155, %108
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = add i64 %155, %22
  %160 = inttoptr i64 %159 to ptr
  store i64 %158, ptr %160, align 8
  br label %111
161:
  %162 = phi i64 [ %48, %122 ], [ %7, %47 ]
  ret i64 %162
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
