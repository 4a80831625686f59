; made from 01b7cf8badfd31739baa267e67457a073df1d6b616c5f80774931158b30a9417
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @find_witnesses(i64 %0, ptr %1, i64 %2, i64 %3, ptr readonly %4, i64 %5, i64 %6, i64 %7, i64 %8, ptr %9, i64 %10) nounwind {
  %12 = ptrtoint ptr %1 to i64
  %13 = add i64 %0, 32
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %15, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %5, -1
  %20 = tail call i64 @llvm.smax.i64(i64 %19, i64 0)
  %21 = icmp slt i64 %19, 1
  br i1 %21, label %22, label %318
22:
  %23 = phi i64 [ 0, %11 ], [ %327, %318 ]
  %24 = icmp slt i64 %2, 1
  br i1 %24, label %336, label %25
25:
  %26 = getelementptr i8, ptr %4, i64 16
  %27 = getelementptr i8, ptr %4, i64 24
  %28 = add i64 %7, 8
  %29 = add i64 %7, 16
  %30 = getelementptr i8, ptr %4, i64 40
  %31 = getelementptr i8, ptr %4, i64 32
  %32 = add i64 %0, 40
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %0, 112
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %0, 48
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %0, 128
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 184
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %0, 56
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %0, 64
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %0, 88
  %47 = inttoptr i64 %46 to ptr
  br label %51
48:
  %49 = phi i64 [ %52, %187 ], [ %316, %315 ]
  %50 = icmp eq i64 %54, %2
  br i1 %50, label %336, label %51
51:
  %52 = phi i64 [ %23, %25 ], [ %49, %48 ]
  %53 = phi i64 [ 0, %25 ], [ %54, %48 ]
  %54 = add nuw nsw i64 %53, 1
  %55 = mul i64 %53, %3
  %56 = add i64 %55, %18
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %12
  %59 = load i64, ptr %26, align 8
  %60 = load i64, ptr %27, align 8
  %61 = sub i64 %60, %59
  %62 = tail call i64 @llvm.smax.i64(i64 %61, i64 0)
  %63 = icmp slt i64 %61, 1
  br i1 %63, label %66, label %84
64:
  %65 = mul i64 %112, -2960836687051489901
  br label %66
66:
  %67 = phi i64 [ 0, %51 ], [ %65, %64 ]
  %68 = load i64, ptr %30, align 8
  %69 = sub nsw i64 64, %68
  %70 = lshr i64 %67, %69
  %71 = load i64, ptr %31, align 8
  %72 = add i64 %61, 1
  %73 = mul nsw i64 %70, %72
  %74 = sub i64 %71, %59
  %75 = add i64 %73, %74
  %76 = icmp eq i64 %59, %60
  %77 = zext i1 %76 to i64
  br i1 %63, label %78, label %114
78:
  %79 = phi i64 [ %77, %66 ], [ %139, %114 ]
  %80 = add i64 %75, %60
  %81 = shl i64 %80, 3
  %82 = add i64 %81, %8
  %83 = icmp eq i64 %79, 0
  br i1 %83, label %187, label %141
84:
  %85 = phi i64 [ %112, %84 ], [ 0, %51 ]
  %86 = phi i64 [ %88, %84 ], [ %62, %51 ]
  %87 = phi i64 [ %89, %84 ], [ %59, %51 ]
  %88 = add nsw i64 %86, -1
  %89 = add i64 %87, 1
  %90 = mul i64 %87, 24
  %91 = add i64 %90, %7
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %93, %56
  %95 = shl i64 %94, 3
  %96 = add i64 %95, %12
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = add i64 %90, %28
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = and i64 %101, %98
  %103 = add i64 %90, %29
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = zext i64 %102 to i128
  %107 = zext i64 %105 to i128
  %108 = mul nuw i128 %106, %107
  %109 = lshr i128 %108, 64
  %110 = xor i128 %109, %108
  %111 = trunc i128 %110 to i64
  %112 = add i64 %85, %111
  %113 = icmp samesign ugt i64 %86, 1
  br i1 %113, label %84, label %64
114:
  %115 = phi i64 [ %139, %114 ], [ %77, %66 ]
  %116 = phi i64 [ %118, %114 ], [ %62, %66 ]
  %117 = phi i64 [ %119, %114 ], [ %59, %66 ]
  %118 = add nsw i64 %116, -1
  %119 = add i64 %117, 1
  %120 = mul i64 %117, 24
  %121 = add i64 %120, %7
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = add i64 %123, %56
  %125 = shl i64 %124, 3
  %126 = add i64 %125, %12
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add i64 %120, %28
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = and i64 %131, %128
  %133 = add i64 %117, %75
  %134 = shl i64 %133, 3
  %135 = add i64 %134, %8
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = xor i64 %137, %132
  %139 = or i64 %138, %115
  store i64 %132, ptr %136, align 8
  %140 = icmp samesign ugt i64 %116, 1
  br i1 %140, label %114, label %78
141:
  %142 = icmp eq i64 %53, 0
  br i1 %142, label %147, label %143
143:
  %144 = load i64, ptr %26, align 8
  %145 = load i64, ptr %27, align 8
  %146 = icmp slt i64 %144, %145
  br i1 %146, label %147, label %187
147:
  br i1 %21, label %184, label %329
148:
  %149 = mul i64 %331, %6
  %150 = getelementptr i64, ptr %4, i64 %149
  %151 = getelementptr i8, ptr %150, i64 8
  %152 = load i64, ptr %151, align 8
  store i64 0, ptr %33, align 8
  %153 = load i64, ptr %35, align 8
  store i64 %153, ptr %37, align 8
  %154 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %155 = ptrtoint ptr %154 to i64
  %156 = load i64, ptr %14, align 8
  %157 = add i64 %156, 168
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = sub nsw i64 %155, %159
  store i64 %160, ptr %39, align 8
  %161 = load i64, ptr %41, align 8
  store i64 %58, ptr %43, align 8
  store i64 %161, ptr %45, align 8
  %162 = icmp eq i64 %152, 0
  br i1 %162, label %175, label %163
163:
  %164 = load i64, ptr %47, align 8
  %165 = inttoptr i64 %164 to ptr
  %166 = tail call i64 %165(i64 %0, i64 %152)
  %167 = and i64 %166, -257
  %168 = icmp eq i64 %167, 2
  br i1 %168, label %173, label %169
169:
  %170 = load i64, ptr %33, align 8
  %171 = icmp eq i64 %170, 8
  br i1 %171, label %173, label %172
172:
  store i64 2, ptr %33, align 8
  br label %173
173:
  %174 = icmp ne i64 %166, 258
  br label %175
175:
  %176 = phi i1 [ %174, %173 ], [ false, %148 ]
  %177 = load i64, ptr %33, align 8
  %178 = icmp eq i64 %177, 0
  %179 = and i1 %176, %178
  %180 = xor i1 %179, true
  %181 = zext i1 %180 to i64
  %182 = shl nuw i64 %181, %331
  %183 = or i64 %182, %330
  br label %312
184:
  %185 = phi i64 [ 0, %147 ], [ %313, %312 ]
  %186 = inttoptr i64 %82 to ptr
  store i64 %185, ptr %186, align 8
  br label %187
187:
  %188 = inttoptr i64 %82 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = and i64 %189, %52
  %191 = icmp eq i64 %190, 0
  br i1 %191, label %48, label %192
192:
  %193 = phi i64 [ %197, %315 ], [ %190, %187 ]
  %194 = phi i64 [ %316, %315 ], [ %52, %187 ]
  %195 = tail call i64 @llvm.cttz.i64(i64 %193, i1 true)
  %196 = add nsw i64 %193, -1
  %197 = and i64 %196, %193
  %198 = mul i64 %195, %6
  %199 = getelementptr i64, ptr %4, i64 %198
  %200 = getelementptr i8, ptr %199, i64 16
  %201 = load i64, ptr %200, align 8
  %202 = getelementptr i8, ptr %199, i64 24
  %203 = load i64, ptr %202, align 8
  %204 = sub i64 %203, %201
  %205 = tail call i64 @llvm.smax.i64(i64 %204, i64 0)
  %206 = icmp slt i64 %204, 1
  br i1 %206, label %207, label %223
207:
  %208 = icmp eq i64 %201, %203
  br i1 %208, label %282, label %315
209:
  %210 = mul i64 %251, -2960836687051489901
  %211 = icmp eq i64 %201, %203
  %212 = zext i1 %211 to i64
  %213 = getelementptr i8, ptr %199, i64 40
  %214 = load i64, ptr %213, align 8
  %215 = sub nsw i64 64, %214
  %216 = lshr i64 %210, %215
  %217 = add nuw i64 %204, 1
  %218 = mul nsw i64 %216, %217
  %219 = getelementptr i8, ptr %199, i64 32
  %220 = load i64, ptr %219, align 8
  %221 = sub i64 %220, %201
  %222 = add i64 %221, %218
  br label %253
223:
  %224 = phi i64 [ %251, %223 ], [ 0, %192 ]
  %225 = phi i64 [ %227, %223 ], [ %205, %192 ]
  %226 = phi i64 [ %228, %223 ], [ %201, %192 ]
  %227 = add nsw i64 %225, -1
  %228 = add i64 %226, 1
  %229 = mul i64 %226, 24
  %230 = add i64 %229, %7
  %231 = inttoptr i64 %230 to ptr
  %232 = load i64, ptr %231, align 8
  %233 = add i64 %232, %56
  %234 = shl i64 %233, 3
  %235 = add i64 %234, %12
  %236 = inttoptr i64 %235 to ptr
  %237 = load i64, ptr %236, align 8
  %238 = add i64 %229, %28
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = and i64 %240, %237
  %242 = add i64 %229, %29
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = zext i64 %241 to i128
  %246 = zext i64 %244 to i128
  %247 = mul nuw i128 %245, %246
  %248 = lshr i128 %247, 64
  %249 = xor i128 %248, %247
  %250 = trunc i128 %249 to i64
  %251 = add i64 %224, %250
  %252 = icmp samesign ugt i64 %225, 1
  br i1 %252, label %223, label %209
253:
  %254 = phi i64 [ %212, %209 ], [ %278, %253 ]
  %255 = phi i64 [ %205, %209 ], [ %257, %253 ]
  %256 = phi i64 [ %201, %209 ], [ %258, %253 ]
  %257 = add nsw i64 %255, -1
  %258 = add i64 %256, 1
  %259 = mul i64 %256, 24
  %260 = add i64 %259, %7
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = add i64 %262, %56
  %264 = shl i64 %263, 3
  %265 = add i64 %264, %12
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %259, %28
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = and i64 %270, %267
  %272 = add i64 %222, %256
  %273 = shl i64 %272, 3
  %274 = add i64 %273, %8
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = xor i64 %276, %271
  %278 = or i64 %277, %254
  store i64 %271, ptr %275, align 8
  %279 = icmp samesign ugt i64 %255, 1
  br i1 %279, label %253, label %280
280:
  %281 = icmp eq i64 %278, 0
  br i1 %281, label %315, label %282
282:
  %283 = load i64, ptr %199, align 8
  store i64 0, ptr %33, align 8
  %284 = load i64, ptr %35, align 8
  store i64 %284, ptr %37, align 8
  %285 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %286 = ptrtoint ptr %285 to i64
  %287 = load i64, ptr %14, align 8
  %288 = add i64 %287, 168
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = sub nsw i64 %286, %290
  store i64 %291, ptr %39, align 8
  %292 = load i64, ptr %41, align 8
  store i64 %58, ptr %43, align 8
  store i64 %292, ptr %45, align 8
  %293 = icmp eq i64 %283, 0
  br i1 %293, label %308, label %294
294:
  %295 = load i64, ptr %47, align 8
  %296 = inttoptr i64 %295 to ptr
  %297 = tail call i64 %296(i64 %0, i64 %283)
  %298 = and i64 %297, -257
  %299 = icmp eq i64 %298, 2
  %300 = load i64, ptr %33, align 8
  br i1 %299, label %304, label %301
301:
  %302 = icmp eq i64 %300, 8
  br i1 %302, label %308, label %303
303:
  store i64 2, ptr %33, align 8
  br label %308
304:
  %305 = icmp ne i64 %297, 258
  %306 = icmp eq i64 %300, 0
  %307 = and i1 %305, %306
  br i1 %307, label %315, label %308
308:
  %309 = getelementptr i64, ptr %9, i64 %195
  store i64 %54, ptr %309, align 8
  %310 = shl nuw i64 1, %195
  %311 = xor i64 %310, %194
  br label %315
312:
  %313 = phi i64 [ %183, %175 ], [ %330, %329 ]
  %314 = icmp eq i64 %331, %20
  br i1 %314, label %184, label %329
315:
  %316 = phi i64 [ %311, %308 ], [ %194, %280 ], [ %194, %304 ], [ %194, %207 ]
  %317 = icmp eq i64 %197, 0
  br i1 %317, label %48, label %192
318:
  %319 = phi i64 [ %327, %318 ], [ 0, %11 ]
  %320 = phi i64 [ %321, %318 ], [ 1, %11 ]
  %321 = add nuw i64 %320, 1
  %322 = getelementptr i64, ptr %9, i64 %320
  %323 = load i64, ptr %322, align 8
  %324 = icmp eq i64 %323, 0
  %325 = zext i1 %324 to i64
  %326 = shl nuw i64 %325, %320
  %327 = or i64 %326, %319
  %328 = icmp eq i64 %320, %20
  br i1 %328, label %22, label %318
329:
  %330 = phi i64 [ %313, %312 ], [ 0, %147 ]
  %331 = phi i64 [ %332, %312 ], [ 1, %147 ]
  %332 = add nuw i64 %331, 1
  %333 = shl nuw i64 1, %331
  %334 = and i64 %333, %52
  %335 = icmp eq i64 %334, 0
  br i1 %335, label %312, label %148
336:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
